package io.gokafka.transport.kafka;

import io.gokafka.api.access.Security;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.api.transport.Transport;
import io.gokafka.api.transport.TransportContext;
import io.gokafka.tck.transport.ScriptedBroker;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** A running listener, and the broker behind it, which knows one topic of two partitions. */
final class KafkaWorld implements AutoCloseable {
    static final int MAX_REQUEST_BYTES = 1 << 20;
    static final String TOPIC = "orders";
    static final UUID TOPIC_ID = UUID.fromString("123e4567-e89b-12d3-a456-426614174000");

    final ScriptedBroker broker = new ScriptedBroker();
    final Transport transport;
    volatile boolean isOpen;

    KafkaWorld(Map<String, String> settings) {
        this(settings, true);
    }

    KafkaWorld(Map<String, String> settings, boolean isOpen) {
        this.isOpen = isOpen;
        Map<String, String> all = new HashMap<>(settings);
        all.put("kafka-addr", "127.0.0.1:0");
        all.putIfAbsent("kafka-max-request-bytes", Integer.toString(MAX_REQUEST_BYTES));
        transport = new KafkaTransportProvider()
                .start(new TransportContext(
                        new Switched(),
                        new Settings(all),
                        MAX_REQUEST_BYTES,
                        new OneTopic(),
                        Security.OFF,
                        InstantSource.system()));
    }

    RawClient connect() {
        return new RawClient(transport.boundAddress());
    }

    @Override
    public void close() {
        transport.close();
    }

    private final class Switched implements Requests {
        @Override
        public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
            return broker.submit(request, context);
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }
    }

    private static final class OneTopic implements TopicDirectory {
        private static final Topic ONE = new Topic(TOPIC, TOPIC_ID, 2);

        @Override
        public Optional<Topic> find(String name) {
            return name.equals(TOPIC) ? Optional.of(ONE) : Optional.empty();
        }

        @Override
        public Optional<Topic> find(UUID id) {
            return id.equals(TOPIC_ID) ? Optional.of(ONE) : Optional.empty();
        }
    }
}
