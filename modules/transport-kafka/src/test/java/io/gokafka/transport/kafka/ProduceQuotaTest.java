package io.gokafka.transport.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Quotas;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.transport.Transport;
import io.gokafka.tck.transport.ScriptedBroker;
import io.gokafka.transport.kafka.api.Api;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.server.KafkaApis;
import io.gokafka.transport.kafka.server.KafkaTransport;
import io.gokafka.transport.kafka.server.ServerSettings;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ProduceResponseData.BatchIndexAndErrorMessage;
import org.apache.kafka.common.message.ProduceResponseData.PartitionProduceResponse;
import org.apache.kafka.common.message.ProduceResponseData.TopicProduceResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Produce requests that wait in the socket of a client over its quota. */
@Timeout(60)
class ProduceQuotaTest {
    private static final short VERSION = 8;
    private static final int WAIT_MILLIS = 400;

    private final AtomicInteger produced = new AtomicInteger();
    private final AtomicInteger wrongRecords = new AtomicInteger();
    private final CompletableFuture<Void> connectionEnded = new CompletableFuture<>();
    private final Transport transport = start();

    private record Counting(AtomicInteger produced, AtomicInteger wrongRecords) implements Api<ProduceRequestData> {
        @Override
        public ApiKeys key() {
            return ApiKeys.PRODUCE;
        }

        @Override
        public short oldest() {
            return VERSION;
        }

        @Override
        public short newest() {
            return VERSION;
        }

        @Override
        public boolean isPipelined() {
            return true;
        }

        @Override
        public boolean isAnswered(ProduceRequestData request) {
            return request.acks() != 0;
        }

        @Override
        public CompletableFuture<ProduceResponseData> answer(ProduceRequestData request, Call call) {
            produced.incrementAndGet();
            PartitionProduceResponse partition = new PartitionProduceResponse();
            if (wrongRecords.get() > 0) {
                partition.setErrorCode(Errors.INVALID_RECORD.code());
                partition.setRecordErrors(Collections.nCopies(wrongRecords.get(), new BatchIndexAndErrorMessage()));
            }
            ProduceResponseData answer = new ProduceResponseData();
            answer.responses().add(new TopicProduceResponse().setName("t").setPartitionResponses(List.of(partition)));
            return CompletableFuture.completedFuture(answer);
        }
    }

    private Transport start() {
        Quotas quotas = (_, type, _) -> type == QuotaType.PRODUCER_BYTE_RATE ? WAIT_MILLIS : 0;
        AddressLimit connections = _ -> Optional.of(() -> connectionEnded.complete(null));
        return KafkaTransport.start(
                ServerSettings.of(new Settings(Map.of("kafka-addr", "127.0.0.1:0"))),
                KafkaApis.of(List.of(new Counting(produced, wrongRecords))),
                1 << 20,
                new ScriptedBroker(),
                new Security(SecurityMode.OFF, Optional.empty(), Optional.empty(), Rights.ALL, quotas, connections));
    }

    @AfterEach
    void close() {
        transport.close();
    }

    @Test
    void aClientThatWaitsGetsEveryAnswerWhole() {
        try (RawClient client = sending(3, -1)) {
            for (int i = 0; i < 3; i++) {
                assertEquals(WAIT_MILLIS, receive(client, i).throttleTimeMs());
            }
        }
        assertEquals(3, produced.get());
    }

    @Test
    void aClientThatWaitsIsToldOfABatchWithVeryManyWrongRecords() {
        wrongRecords.set(20_000);
        try (RawClient client = sending(2, -1)) {
            for (int i = 0; i < 2; i++) {
                TopicProduceResponse topic =
                        receive(client, i).responses().iterator().next();
                assertEquals(
                        Errors.INVALID_RECORD.code(),
                        topic.partitionResponses().getFirst().errorCode());
            }
        }
    }

    @Test
    void theRequestsOfAClientThatHasGoneAreDropped() {
        try (RawClient client = sending(3, -1)) {
            var _ = receive(client, 0);
        }
        connectionEnded.join();
        assertEquals(1, produced.get());
    }

    @Test
    void requestsWithoutAnAnswerOutliveTheirClient() {
        sending(3, 0).close();
        connectionEnded.join();
        assertEquals(3, produced.get());
    }

    private RawClient sending(int requests, int acks) {
        RawClient client = new RawClient(transport.boundAddress());
        for (int i = 0; i < requests; i++) {
            client.send(RawClient.frame(VERSION, i, new ProduceRequestData().setAcks((short) acks)));
        }
        return client;
    }

    private static ProduceResponseData receive(RawClient client, int correlation) {
        return client.receive(correlation, ApiKeys.PRODUCE, VERSION, new ProduceResponseData());
    }
}
