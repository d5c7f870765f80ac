import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.client.ClientConfig;
import io.gokafka.client.GokafkaClient;
import io.gokafka.client.Producer;
import io.gokafka.client.ProducerConfig;
import io.gokafka.test.GokafkaBroker;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Uses the test broker, Kafka's client, the Java client and the command line, on any platform:
 * {@code DesktopTour LAUNCHER}. Leaves a backup in the working directory.
 *
 * <p>The tour starts three test brokers, and writes by Kafka's client with each codec, by the Java client and by the
 * command line. The tour kills a leader, makes a backup, deletes the topic and restores the topic.
 */
public record DesktopTour(GokafkaBroker brokers, Path launcher) {
    private static final String TOPIC = "orders";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);

    public static void main(String[] args) throws Exception {
        Logger.getLogger("").setLevel(Level.SEVERE);
        Path store = Files.createTempDirectory(Path.of("").toAbsolutePath(), "objects");
        try (GokafkaBroker brokers = GokafkaBroker.builder()
                .brokers(3)
                .setting("object-store", store.toUri().toString())
                .topic(TOPIC, 1)
                .start()) {
            try {
                new DesktopTour(brokers, Path.of(args[0]).toAbsolutePath()).run();
            } catch (Exception | AssertionError e) {
                System.err.println(brokers.log());
                throw e;
            }
        }
        System.out.println("the tour passed on " + System.getProperty("os.name"));
    }

    private void run() throws Exception {
        List<String> sent = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            sent.add(sendByKafkaClient(codec));
        }
        int killed = brokers.killLeader(TOPIC);
        sent.add(sendByJavaClient("zürich"));
        brokers.restart(killed);
        command("produce", "--topic", TOPIC, "two words");
        sent.add("two words");
        check("the records of a group", sent, consume(sent.size()));

        command("backups", "create");
        command("topics", "delete", TOPIC);
        command("backups", "restore", "latest", "--topics", TOPIC);
        check("the restored records", sent, command("consume", "--topic", TOPIC));
        check(
                "the brokers' errors",
                List.of(),
                brokers.log().lines().filter(line -> line.contains(" ERROR ")).toList());
    }

    private String sendByKafkaClient(String codec) throws Exception {
        Properties properties = brokers.clientProperties();
        properties.put("compression.type", codec);
        try (var producer = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, codec)).get();
        }
        return codec;
    }

    private String sendByJavaClient(String value) {
        try (GokafkaClient client = GokafkaClient.connect(ClientConfig.of(brokers.grpcServers()));
                Producer producer = client.producer(ProducerConfig.defaults())) {
            producer.send(io.gokafka.client.ProducerRecord.of(TOPIC, "ann", value))
                    .join();
        }
        return value;
    }

    private List<String> consume(int count) {
        List<String> values = new ArrayList<>();
        Properties properties = brokers.consumerProperties("billing");
        try (var consumer = new KafkaConsumer<>(properties, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            Instant deadline = Instant.now().plus(TIMEOUT);
            while (values.size() < count && Instant.now().isBefore(deadline)) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> values.add(record.value()));
            }
        }
        return values;
    }

    private List<String> command(String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--bootstrap-server", brokers.grpcServers(), "--timeout", TIMEOUT.toSeconds() + "s"));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        process.getOutputStream().close();
        List<String> lines = process.inputReader(UTF_8).lines().toList();
        check("the exit code of " + command, 0, process.waitFor());
        return lines;
    }

    private static void check(String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw new AssertionError(what + ": expected " + expected + ", got " + actual);
        }
    }
}
