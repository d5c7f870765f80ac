package io.gokafka.broker.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.Settings;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.Acks;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.IdentityKeys;
import io.gokafka.broker.feature.BuiltInFeatures;
import io.gokafka.broker.plugin.Plugins;
import io.gokafka.tck.consensus.Await;
import io.gokafka.tck.consensus.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Whole brokers in this process, and the console's API of the first one. Single quotes in a body stand for double ones. */
final class ConsoleBrokers implements AutoCloseable {
    record Answer(int status, String body) {}

    private final Plugins plugins = Plugins.discover(List.of());
    private final ClientTransport connections = plugins.clientTransport("grpc").open(Settings.defaults());
    private final List<RunningBroker> brokers = new ArrayList<>();

    ConsoleBrokers(Path folder, int count) {
        for (int i = 0; i < count; i++) {
            Map<String, String> settings = new HashMap<>(Map.of(
                    "data-dir", folder.resolve("node" + i).toString(),
                    "raft-addr", "127.0.0.1:" + FreePorts.next(),
                    "grpc-addr", "127.0.0.1:0",
                    "http-addr", "127.0.0.1:0",
                    "transports", "grpc",
                    "offsets-topic-partitions", "1",
                    "transactions-topic-partitions", "1",
                    "founding-wait", "0ms",
                    "shutdown-timeout", "0ms",
                    "console", "loopback"));
            settings.put(IdentityKeys.ID.name(), "node" + i);
            if (i > 0) {
                settings.put("join-addr", http().toString());
            }
            brokers.add(BrokerStartup.start(
                    ConfigLoader.load(Optional.empty(), Map.of(), settings), plugins, BuiltInFeatures.all(), "test"));
            Await.result(brokers.getLast().ready());
        }
    }

    void stopLast() {
        brokers.removeLast().close();
    }

    /** Asks each broker in turn until one answers. */
    <R extends Response> R ask(Request<R> request) {
        return Await.value(
                request.getClass().getSimpleName() + " is answered",
                () -> brokers.stream()
                        .map(broker -> connections.broker(
                                broker.info().endpoint("grpc").orElseThrow()))
                        .flatMap(broker -> Await.result(broker.submit(request, RequestContext.LOCAL)
                                .handle((answer, _) -> Stream.ofNullable(answer))))
                        .findFirst());
    }

    void produce(String topic, int partition, RecordBatch batch) {
        ask(new Produce(topic, partition, Acks.ALL, batch, Duration.ofSeconds(20)));
    }

    /** The samples of all running brokers, with those of the partitions. */
    List<String> metrics() {
        return brokers.stream().flatMap(broker -> metricsOf(broker).lines()).toList();
    }

    private static String metricsOf(RunningBroker broker) {
        URI page = URI.create(
                "http://" + broker.info().endpoint(BrokerInfo.HTTP).orElseThrow() + "/metrics?partitions=true");
        try (InputStream in = page.toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The answer to a call that must succeed. */
    JsonObject json(String call, String body) {
        Answer answer = send(call, body, "Host: localhost", "Gokafka-Console: 1");
        assertEquals(200, answer.status(), answer.body());
        return JsonParser.parseString(answer.body()).getAsJsonObject();
    }

    void assertRefused(String words, String call, String body) {
        Answer answer = send(call, body, "Host: localhost", "Gokafka-Console: 1");
        assertTrue(answer.status() >= 400 && answer.body().contains(words), answer.toString());
    }

    /** {@code call} is a method and a path, such as {@code GET topics}. */
    Answer send(String call, String body, String... headers) {
        byte[] content = body.replace('\'', '"').getBytes(UTF_8);
        String head = call.replaceFirst(" ", " /api/v1/") + " HTTP/1.1\r\n" + String.join("\r\n", headers)
                + "\r\nConnection: close\r\nContent-Length: " + content.length + "\r\n\r\n";
        try (Socket socket = new Socket(http().host(), http().port())) {
            socket.getOutputStream().write((head + new String(content, UTF_8)).getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return new Answer(
                    Integer.parseInt(answer.substring(9, 12)), answer.substring(answer.indexOf("\r\n\r\n") + 4));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<JsonObject> objects(JsonObject parent, String name) {
        return parent.getAsJsonArray(name).asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
    }

    private HostPort http() {
        return brokers.getFirst().info().endpoint(BrokerInfo.HTTP).orElseThrow();
    }

    @Override
    public void close() {
        connections.close();
        brokers.forEach(RunningBroker::close);
    }
}
