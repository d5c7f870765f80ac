package io.gokafka.broker.feature.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Metadata;
import io.gokafka.broker.lifecycle.HttpReply;
import io.gokafka.broker.lifecycle.RunningBroker;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.storage.Batches;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Produces to a topic over HTTP, and reads what was stored. In bodies, single quotes stand for double quotes. */
record ProduceClient(WholeBrokers cluster, String topic) {
    static final String[] SETTINGS = {"rest-addr=127.0.0.1:0", "auto-create-topics=false"};

    /** Sends to the last broker, without an idempotency key. */
    HttpReply post(String body) {
        return send(cluster.running().getLast(), body);
    }

    HttpReply post(String key, String body) {
        return post(cluster.running().getLast(), key, body);
    }

    HttpReply post(RunningBroker broker, String key, String body) {
        return send(broker, body, "Idempotency-Key: " + key);
    }

    /** Repeats a request as the manual says, and returns its successful response. */
    String stored(RunningBroker broker, String key, String body) {
        HttpReply reply = Await.value(
                "the request is not retriable",
                () -> Optional.of(post(broker, key, body)).filter(each -> each.status() != 503));
        assertEquals(200, reply.status(), reply.body());
        return reply.body();
    }

    private HttpReply send(RunningBroker broker, String body, String... headers) {
        return HttpReply.of(
                WholeBrokers.address(broker, BrokerInfo.REST),
                "POST /v1/topics/" + topic + "/records",
                body,
                Stream.concat(Stream.of("Host: localhost", "Content-Type: application/json"), Stream.of(headers))
                        .toArray(String[]::new));
    }

    static JsonObject error(HttpReply reply, int status, String code) {
        assertEquals(status, reply.status(), reply.body());
        JsonObject error =
                JsonParser.parseString(reply.body()).getAsJsonObject().getAsJsonObject("error");
        assertEquals(code, error.get("code").getAsString(), reply.body());
        return error;
    }

    List<Metadata.Partition> partitions() {
        return cluster.retry(new Metadata(List.of(topic), false, false))
                .topics()
                .getFirst()
                .partitions();
    }

    List<Record> records() {
        return partitions().stream()
                .flatMap(each -> records(each.partition()).stream())
                .toList();
    }

    List<Record> records(int partition) {
        List<Record> all = new ArrayList<>();
        Await.until(
                "partition " + partition + " is read to its end",
                () -> cluster.running().stream().anyMatch(broker -> read(broker, partition, all)));
        return all;
    }

    private boolean read(RunningBroker broker, int partition, List<Record> all) {
        Fetch fetch = new Fetch(
                List.of(new Fetch.Partition(topic, partition, all.size(), 1 << 20)), 0, 1 << 20, Duration.ZERO, false);
        try (Fetch.Result result = Await.result(cluster.submit(broker, fetch))) {
            Fetch.PartitionResult read = result.partitions().getFirst();
            Batches.in(read.records()).forEach(batch -> all.addAll(batch.records()));
            return read.highWatermark() == all.size();
        }
    }
}
