import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Makes a broker of a new image do what brokers do, while its JVM writes down for the AOT cache which classes that takes and
 * where its time goes: lead and follow, be written to and read from over both protocols, answer over HTTP, hand leadership over, stop. So those who
 * start it later find that ready.
 *
 * <p>The brokers have {@code security=preferred}: they connect to each other by TLS, and take plain clients beside clients with TLS and
 * a password. So one cache serves plain and secured clusters. One command records the cache of all other commands. The brokers name no
 * storage, so the cache has the default storage and the code that chooses it.
 *
 * <p>Arguments: the image, and an empty folder. A single file, run by {@code java} with the Kafka clients of the image's plugin.
 */
final class Rehearsal {
    private static final int BROKERS = 3;
    private static final int RECORDS = 3_000;

    /** Only ends a step that hangs. On a busy or emulated machine, a start takes over a minute. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final Path launcher;
    private final Path folder;
    private final List<Broker> brokers = new ArrayList<>();

    private record Broker(String name, String grpc, String kafka, String raft, String http, String secured) {}

    private Rehearsal(Path image, Path folder) {
        this.launcher = image.resolve("bin/gokafka");
        this.folder = folder;
    }

    public static void main(String[] args) throws Exception {
        new Rehearsal(Path.of(args[0]), Path.of(args[1])).run();
    }

    private void run() throws Exception {
        end(new ProcessBuilder(
                        launcher.toString(),
                        "secure",
                        "init",
                        "--hosts",
                        "127.0.0.1",
                        "--out",
                        secure("").toString())
                .inheritIO()
                .start());
        Iterator<String> ports = freeAddresses(5 * BROKERS).iterator();
        for (int i = 0; i < BROKERS; i++) {
            brokers.add(
                    new Broker("node" + (i + 1), ports.next(), ports.next(), ports.next(), ports.next(), ports.next()));
        }
        List<Process> running = new ArrayList<>();
        try {
            Broker first = brokers.getFirst();
            Process recorded = start(first, Map.of("GOKAFKA_AOT_TRAIN", "1"), List.of());
            running.add(recorded);
            awaitReady(first, recorded);
            for (Broker other : brokers.subList(1, BROKERS)) {
                running.add(start(other, Map.of(), List.of("--join-addr", first.grpc())));
                awaitReady(other, running.getLast());
            }
            try {
                useIt();
            } finally {
                endAndWriteTheCache(recorded); // what was recorded until something failed is better than nothing
            }
        } finally {
            running.forEach(Process::destroyForcibly);
        }
    }

    /** It hands leadership over, ends, and then writes the cache. */
    private static void endAndWriteTheCache(Process recorded) throws InterruptedException {
        recorded.destroy();
        if (!recorded.waitFor(2 * TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("the recorded broker does not end");
        }
    }

    private void useIt() throws Exception {
        Broker first = brokers.getFirst();
        List<String> create = new ArrayList<>(List.of("topics", "create", "rehearsal"));
        for (String leader : List.of("node1", "node1", "node1", "node1", "node2", "node3")) {
            String others = Stream.of("node1", "node2", "node3")
                    .filter(node -> !node.equals(leader))
                    .collect(Collectors.joining(","));
            create.addAll(List.of("--replicas", leader + "," + others));
        }
        command(create.toArray(String[]::new));
        for (int partition = 0; partition < 3; partition++) {
            command("produce", "--topic", "rehearsal", "--partition", "" + partition, "a record over gRPC");
        }
        produce(first.kafka());
        consume(first.kafka());
        command("consume", "--topic", "rehearsal", "--group", "grpc", "--from", "beginning", "--max-messages", "3");
        command("topics", "describe", "rehearsal");
        logIn(first);
        browse(first);
        recordCommand();
    }

    /** Records the commands' cache. A consumer in a group over TLS needs most of the classes that other commands need. */
    private void recordCommand() throws IOException, InterruptedException {
        command(
                Map.of("GOKAFKA_AOT_TRAIN", "1"),
                "consume", "--topic", "rehearsal", "--group", "secured", "--from", "beginning", "--max-messages", "3",
                "--command-config", secure("client.properties").toString());
    }

    /** What probes, Prometheus and the console ask, plain and over TLS with a password. */
    private void browse(Broker broker) throws Exception {
        String login = "admin:" + Files.readString(secure("admin.password")).strip();
        try (HttpClient client = HttpClient.newBuilder().sslContext(trust()).build()) {
            for (String scheme : List.of("http", "https")) {
                for (String path :
                        List.of("/health/live", "/cluster", "/metrics", "/", "/api/v1/topics/rehearsal/search")) {
                    HttpRequest.Builder request = HttpRequest.newBuilder(
                                    URI.create(scheme + "://" + broker.http() + path))
                            .timeout(TIMEOUT)
                            .header("Accept-Encoding", "gzip")
                            .header("Gokafka-Console", "1")
                            .header(
                                    "Authorization",
                                    "Basic " + Base64.getEncoder().encodeToString(login.getBytes(UTF_8)));
                    if (path.startsWith("/api/")) {
                        request.POST(BodyPublishers.ofString("{\"limit\": 5}"));
                    }
                    int status = client.send(request.build(), BodyHandlers.discarding())
                            .statusCode();
                    if (status != 200) {
                        throw new IllegalStateException(path + " has answered " + status + " over " + scheme);
                    }
                }
            }
        }
    }

    private SSLContext trust() throws Exception {
        KeyStore authorities = KeyStore.getInstance(KeyStore.getDefaultType());
        authorities.load(null, null);
        try (InputStream pem = Files.newInputStream(secure("ca.pem"))) {
            authorities.setCertificateEntry(
                    "ca", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(authorities);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    /** TLS with a password: over gRPC, and by SCRAM at the Kafka listener. */
    private void logIn(Broker broker) throws Exception {
        Path file = secure("client.properties");
        command("produce", "--topic", "rehearsal", "--partition", "0", "over TLS", "--command-config", file.toString());
        Properties config = new Properties();
        try (Reader text = Files.newBufferedReader(file)) {
            config.load(text);
        }
        config.put("bootstrap.servers", broker.secured());
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>("rehearsal", 0, null, new byte[100]))
                    .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    /** A file that {@code secure init} makes. */
    private Path secure(String name) {
        return folder.resolve("secure").resolve(name);
    }

    private static void produce(String bootstrap) {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", bootstrap), new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int i = 0; i < RECORDS; i++) {
                producer.send(new ProducerRecord<>("rehearsal", i % 6, null, new byte[100]));
                if (i % 10 == 0) {
                    producer.flush(); // many small requests rather than few large ones
                }
            }
        }
    }

    private static void consume(String bootstrap) {
        for (String protocol : List.of("classic", "consumer")) {
            try (KafkaConsumer<byte[], byte[]> consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers", bootstrap,
                            "group.id", protocol,
                            "group.protocol", protocol,
                            "auto.offset.reset", "earliest"),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer())) {
                consumer.subscribe(List.of("rehearsal"));
                long deadline = System.nanoTime() + TIMEOUT.toNanos();
                int read = 0;
                while (read < RECORDS) {
                    read += consumer.poll(Duration.ofMillis(500)).count();
                    if (System.nanoTime() > deadline) {
                        throw new IllegalStateException(read + " of " + RECORDS + " records were read by " + protocol);
                    }
                }
                consumer.commitSync();
            }
        }
    }

    private Process start(Broker broker, Map<String, String> environment, List<String> further) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                launcher.toString(),
                "server",
                "--id",
                broker.name(),
                "--grpc-addr",
                broker.grpc(),
                "--kafka-addr",
                broker.kafka(),
                "--raft-addr",
                broker.raft(),
                "--http-addr",
                broker.http(),
                "--config",
                secure("broker.properties").toString(),
                "--set",
                "security=preferred",
                "--set",
                "console-records=everywhere",
                "--set",
                "kafka-listeners=sasl_ssl://" + broker.secured(),
                "--data-dir",
                folder.resolve(broker.name()).toString()));
        command.addAll(further);
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(environment);
        return builder.start();
    }

    private void command(String... arguments) throws IOException, InterruptedException {
        command(Map.of(), arguments);
    }

    private void command(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        List<String> command = Stream.concat(
                        Stream.of(launcher.toString()),
                        Stream.concat(
                                Stream.of(arguments),
                                Stream.of(
                                        "--bootstrap-server", brokers.getFirst().grpc())))
                .toList();
        ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
        builder.environment().putAll(environment);
        end(builder.start());
    }

    private static void end(Process process) throws InterruptedException {
        if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IllegalStateException(process.info().commandLine().orElse("a command") + " failed");
        }
    }

    private static void awaitReady(Broker broker, Process process) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + broker.http() + "/health/ready"))
                .build();
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        try (HttpClient client = HttpClient.newHttpClient()) {
            while (process.isAlive() && System.nanoTime() < deadline) {
                try {
                    if (client.send(request, BodyHandlers.discarding()).statusCode() == 200) {
                        return;
                    }
                } catch (IOException e) {
                    // it does not listen yet
                }
                Thread.sleep(20);
            }
        }
        throw new IllegalStateException(broker.name() + " did not become ready");
    }

    /** Addresses that nobody listened at a moment ago. No system gives such low ports to outgoing connections meanwhile. */
    private static List<String> freeAddresses(int count) throws IOException {
        List<String> free = IntStream.range(ThreadLocalRandom.current().nextInt(10_000, 17_000), 18_000)
                .filter(Rehearsal::isFree)
                .limit(count)
                .mapToObj(port -> "127.0.0.1:" + port)
                .toList();
        if (free.size() < count) {
            throw new IOException("the build needs " + count + " free ports on 127.0.0.1, between 10000 and 18000");
        }
        return free;
    }

    private static boolean isFree(int port) {
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
