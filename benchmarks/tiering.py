"""The clients of benchmarks/tiering, and the proxy that delays the store's requests."""
import os
import socket
import statistics
import subprocess
import sys
import threading
import time

import confluent_kafka as kafka

BROKERS = {"bootstrap.servers": "127.0.0.1:16011,127.0.0.1:16021"}
RECORD = 10_000
DELAY = 0.03
READERS = 10
READER_RATE = 2_000_000


def delay(port, server_port):
    """A request waits when it is the first of its connection, or follows an answer."""
    listener = socket.create_server(("127.0.0.1", int(port)), backlog=256)
    while True:
        client = listener.accept()[0]
        threading.Thread(target=serve, args=(client, int(server_port)), daemon=True).start()


def serve(client, server_port):
    with client, socket.create_connection(("127.0.0.1", server_port)) as server:
        for each in (client, server):
            each.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        answered = threading.Event()
        answered.set()

        def wait():
            if answered.is_set():
                answered.clear()
                time.sleep(DELAY)

        answers = threading.Thread(target=copy, args=(server, client, answered.set), daemon=True)
        answers.start()
        copy(client, server, wait)
        answers.join()


def copy(source, target, before_sending):
    buffer = memoryview(bytearray(1 << 20))
    try:
        while size := source.recv_into(buffer):
            before_sending()
            target.sendall(buffer[:size])
        target.shutdown(socket.SHUT_WR)
    except OSError:
        pass  # one side has closed the connection


def write(megabytes):
    producer = kafka.Producer({**BROKERS, "linger.ms": 20, "enable.idempotence": True})
    value = os.urandom(RECORD)
    for number in range(int(megabytes) * 1_000_000 // RECORD):
        producer.produce("events", value)
        if number % 5_000 == 0:
            producer.flush()
    producer.flush()


def reader_at(offset, **settings):
    """Connected to the leader, so that the time to the first record is that of the fetch."""
    consumer = kafka.Consumer({**BROKERS, "group.id": "none", "enable.auto.commit": False, **settings})
    consumer.get_watermark_offsets(kafka.TopicPartition("events", 0))
    consumer.assign([kafka.TopicPartition("events", 0, offset)])
    return consumer


def first():
    times = []
    for offset in range(5_000, 90_000, 10_000):
        consumer = reader_at(offset)
        began = time.monotonic()
        assert consumer.poll(30).offset() == offset
        times.append(round(1000 * (time.monotonic() - began)))
        consumer.close()
    print("the first old record, ms:", *times)


def read(megabytes):
    consumer = reader_at(0, **{"queued.max.messages.kbytes": 1_000_000})
    began = time.monotonic()
    left = int(megabytes) * 1_000_000 // RECORD
    while left > 0:
        left -= len(consumer.consume(min(left, 500), 30))
    print(round(int(megabytes) / (time.monotonic() - began)))


def slow_reader(offset):
    consumer = reader_at(int(offset), **{"queued.max.messages.kbytes": 4_000})
    began = time.monotonic()
    records = 0
    while True:
        records += len(consumer.consume(20, 1))
        time.sleep(max(0, began + records * RECORD / READER_RATE - time.monotonic()))


def p99(producer, seconds):
    """Of 200 records a second, in milliseconds."""
    latencies = []
    began = time.monotonic()
    for number in range(200 * seconds):
        producer.produce("steady", b"x" * 1000, on_delivery=lambda _, record: latencies.append(record.latency()))
        producer.poll(0)
        time.sleep(max(0, began + number / 200 - time.monotonic()))
    producer.flush()
    return 1000 * statistics.quantiles(latencies, n=100)[98]


def p99_beside(producer, offsets):
    readers = [subprocess.Popen([sys.executable, __file__, "slow_reader", str(each)]) for each in offsets]
    p99(producer, 3)
    beside = p99(producer, 10)
    for each in readers:
        each.kill()
        each.wait()
    return beside


def steady():
    """The readers of local records show what the readers' own processes cost."""
    producer = kafka.Producer({**BROKERS, "linger.ms": 0, "socket.nagle.disable": True})
    consumer = reader_at(0)
    end = consumer.get_watermark_offsets(kafka.TopicPartition("events", 0))[1]
    consumer.close()
    p99(producer, 10)
    for _ in range(5):
        alone = p99(producer, 10)
        local = p99_beside(producer, [end - 5_000] * READERS)
        tiered = p99_beside(producer, [8_000 * each for each in range(READERS)])
        print(f"p99 of a steady producer: {alone:.1f} ms alone, {local:.1f} ms beside readers of local records,",
              f"{tiered:.1f} ms beside readers of old records; ratio {tiered / alone:.2f}")


if __name__ == "__main__":
    {each.__name__: each for each in (delay, write, first, read, slow_reader, steady)}[sys.argv[1]](*sys.argv[2:])
