"""Schedules two reminders, cancels one, moves the other, and waits for that reminder."""
from datetime import datetime, timedelta, timezone

from confluent_kafka import Consumer, KafkaException, Producer

CLUSTER = {"bootstrap.servers": "localhost:9092"}


def check(error, _record=None):
    if error:
        raise KafkaException(error)


def schedule(key, value, delay):
    due = datetime.now(timezone.utc) + delay
    producer.produce("mails.later", key=key, value=value, headers={"deliver-at": due.isoformat()}, on_delivery=check)


producer = Producer({**CLUSTER, "enable.idempotence": True, "partitioner": "murmur2_random"})
schedule("order-1", "remind ann", timedelta(days=3))
schedule("order-2", "remind bob", timedelta(days=3))
producer.produce("mails.later", key="order-1", value=None, on_delivery=check)  # cancels
schedule("order-2", "remind bob", timedelta(seconds=2))  # moves
producer.flush()

consumer = Consumer({**CLUSTER, "group.id": "reminders", "auto.offset.reset": "earliest"})
consumer.subscribe(["mails"])
for record in consumer.consume(1):
    check(record.error())
    print("delivered", record.key().decode(), record.value().decode())
consumer.close()
