package io.gokafka.test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Measures the time from the call that starts brokers until Kafka's producer has the acknowledgement of its first record, for a topic that did
 * not exist. The first start of the JVM includes the loading of all classes, also of the producer's. Arguments: brokers, and starts.
 */
public final class StartTimes {
    private StartTimes() {}

    private record Times(long ready, long firstRecord, long close) {}

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        int brokers = Integer.parseInt(args[0]);
        List<Times> all = new ArrayList<>();
        for (int i = Integer.parseInt(args[1]); i > 0; i--) {
            all.add(measure(brokers));
        }
        List<Times> later = all.subList(1, all.size());
        Times medians = new Times(
                median(later.stream().map(Times::ready).toList()),
                median(later.stream().map(Times::firstRecord).toList()),
                median(later.stream().map(Times::close).toList()));
        String where = "Java " + Runtime.version().feature() + ", " + brokers + " broker(s), ";
        print(where + "first start", all.get(0));
        print(where + "median of " + later.size() + " later starts", medians);
    }

    private static Times measure(int brokers) throws ExecutionException, InterruptedException {
        long began = System.nanoTime();
        long ready;
        long firstRecord;
        long closing;
        try (GokafkaBroker broker = GokafkaBroker.cluster(brokers)) {
            ready = millisSince(began);
            try (var producer =
                    new KafkaProducer<>(broker.clientProperties(), new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>("orders", "first")).get();
                firstRecord = millisSince(began);
            }
            if (Boolean.getBoolean("log")) {
                System.out.println(broker.log());
            }
            closing = System.nanoTime();
        }
        return new Times(ready, firstRecord, millisSince(closing));
    }

    private static long millisSince(long nanos) {
        return (System.nanoTime() - nanos) / 1_000_000;
    }

    private static long median(List<Long> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }

    private static void print(String what, Times times) {
        System.out.printf(
                "%s: ready %d ms, first record %d ms, close %d ms%n",
                what, times.ready(), times.firstRecord(), times.close());
    }
}
