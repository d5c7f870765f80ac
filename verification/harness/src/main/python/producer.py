"""A librdkafka producer that the attack drives through standard input and output, one line for each message.

The first lines are settings, KEY=VALUE, up to an empty line. Then:

    in                                out
    send NUMBER TOPIC PARTITION TEXT  acknowledged NUMBER OFFSET, or failed NUMBER ERROR TEXT
    init, begin, flush, commit, abort done, or one of abortable, retriable and refused with ERROR TEXT
                                      epoch PRODUCER_ID EPOCH, whenever one of them changes
                                      fatal ERROR TEXT, once

The process ends at the end of its input, as if it was killed. librdkafka logs to standard error.
"""
import json
import os
import sys
import threading

from confluent_kafka import KafkaException, Producer

CALL_SECONDS = 15
FLUSH_SECONDS = 40

output = threading.Lock()
told = {"epoch": None, "fatal": False}


def say(*words):
    with output:
        print(" ".join(str(word) for word in words).replace("\n", " "), flush=True)


def note_error(error):
    if error.fatal() and not told["fatal"]:
        told["fatal"] = True
        say("fatal", error.name(), error.str())


def note_statistics(text):
    eos = json.loads(text)["eos"]
    epoch = (eos["producer_id"], eos["producer_epoch"])
    if eos["producer_id"] >= 0 and epoch != told["epoch"]:
        told["epoch"] = epoch
        say("epoch", *epoch)


def serve_callbacks(producer):
    while True:
        try:
            producer.poll(0.1)
        except KafkaException as e:
            note_error(e.args[0])


def send(producer, number, topic, partition, text):
    def settled(error, record):
        if error is None:
            offset = record.offset()
            say("acknowledged", number, -1 if offset is None or offset < 0 else offset)
        else:
            say("failed", number, error.name(), error.str())

    try:
        producer.produce(topic, text.encode("ascii"), partition=int(partition), on_delivery=settled)
    except KafkaException as e:
        settled(e.args[0], None)
    except BufferError as e:
        say("failed", number, "_QUEUE_FULL", e)


def call(action):
    try:
        action()
        say("done")
    except KafkaException as e:
        error = e.args[0]
        note_error(error)
        kind = "abortable" if error.txn_requires_abort() else "retriable" if error.retriable() else "refused"
        say(kind, error.name(), error.str())


def main():
    lines = (line.rstrip("\n") for line in sys.stdin)
    settings = dict(line.split("=", 1) for line in iter(lambda: next(lines), ""))
    producer = Producer({**settings, "error_cb": note_error, "stats_cb": note_statistics})
    threading.Thread(target=serve_callbacks, args=(producer,), daemon=True).start()
    actions = {
        "init": lambda: producer.init_transactions(CALL_SECONDS),
        "begin": producer.begin_transaction,
        "flush": lambda: producer.flush(FLUSH_SECONDS),
        "commit": lambda: producer.commit_transaction(CALL_SECONDS),
        "abort": lambda: producer.abort_transaction(CALL_SECONDS),
    }
    for line in lines:
        command, *arguments = line.split(" ", 4)
        if command == "send":
            send(producer, *arguments)
        else:
            call(actions[command])
    os._exit(0)


main()
