package io.gokafka.benchmarks.jobs;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterException;
import io.gokafka.benchmarks.command.Command;
import io.gokafka.benchmarks.peer.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.logging.LogManager;
import org.jspecify.annotations.Nullable;

/** The command line of {@code benchmarks/jobs}. JCommander sets the fields. */
public final class Main implements Command.Options {
    private static final List<String> CASES = List.of("kafka", "http", "latency", "idle", "produce");

    @Parameter(description = "kafka|http|latency|idle|produce")
    private List<String> chosen = new ArrayList<>();

    @Parameter(names = "--image", description = "the folder of the image that is measured")
    private Path image = Path.of(System.getProperty("gokafka.image", ""));

    @Parameter(names = "--against", description = "for 'kafka', the folder of the image to compare with")
    private @Nullable Path against;

    @Parameter(names = "--rabbitmq", description = "for 'http', the conda environment with rabbitmq-server")
    private Path rabbitMq = Path.of(System.getProperty("gokafka.rabbitmq", ""));

    @Parameter(names = "--pairs", description = "how often each contender is measured, 1 to 100")
    private int pairs = 6;

    @Parameter(names = "--seconds", description = "about how long a run takes, 1 to 60; 'idle' measures 8 times that")
    private int seconds = 5;

    @Parameter(names = "--warm-up-seconds", description = "the longest warm-up of a contender, 0 to 600")
    private int warmUpSeconds = 45;

    @Parameter(names = "--partitions", description = "the partitions of gokafka's topic, 1 to 100")
    private int partitions = 3;

    @Parameter(
            names = "--workers",
            description = "1 to 5000; by default 4 for 'kafka', 8 for 'latency', 1000 for 'idle' and otherwise 64")
    private @Nullable Integer workers;

    @Parameter(names = "--dir", description = "where brokers keep their data: on the disk that is of interest")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Parameter(
            names = {"--help", "-h"},
            description = "this text",
            help = true)
    private boolean help;

    private Main() {}

    public static void main(String[] args) {
        LogManager.getLogManager().reset();
        Main main = new Main();
        System.exit(Command.run("jobs", main, main::run, args));
    }

    @Override
    public void check() {
        if (help) {
            return;
        }
        if (chosen.size() != 1 || !CASES.contains(chosen.getFirst())) {
            throw new ParameterException("name one of the cases " + String.join(", ", CASES));
        }
        if (chosen.contains("kafka") == (against == null)) {
            throw new ParameterException("the case 'kafka' needs --against FOLDER, and the others do not take it");
        }
        checkRange("--pairs", pairs, 1, 100);
        checkRange("--seconds", seconds, 1, 60);
        checkRange("--warm-up-seconds", warmUpSeconds, 0, 600);
        checkRange("--partitions", partitions, 1, 100);
        checkRange("--workers", workersOr(1), 1, 5_000);
    }

    private static void checkRange(String flag, int value, int min, int max) {
        if (value < min || value > max) {
            throw new ParameterException(flag + " must be " + min + " to " + max + ", not " + value);
        }
    }

    private int workersOr(int usual) {
        return workers == null ? usual : workers;
    }

    @Override
    public boolean isHelp() {
        return help;
    }

    private boolean run() throws IOException, InterruptedException {
        Path data = Files.createTempDirectory(directory, "gokafka-jobs");
        try (Cluster cluster = Cluster.start(image, data.resolve("measured"), partitions, against == null)) {
            System.out.print(measure(cluster, data.resolve("other")));
            return true;
        } finally {
            Directories.delete(data);
        }
    }

    private String measure(Cluster cluster, Path otherData) throws IOException, InterruptedException {
        Duel duel = new Duel(pairs, Duration.ofSeconds(seconds), Duration.ofSeconds(warmUpSeconds));
        if (against != null) {
            try (Cluster earlier = Cluster.start(against, otherData, partitions, false);
                    KafkaThroughput one = new KafkaThroughput("this image", cluster, workersOr(4));
                    KafkaThroughput other = new KafkaThroughput("other image", earlier, workersOr(4))) {
                return duel.table(one, other);
            }
        }
        return switch (chosen.getFirst()) {
            case "http" -> {
                try (RabbitCluster rabbit = RabbitCluster.start(rabbitMq, otherData)) {
                    yield duel.table(
                            new HttpThroughput(cluster, workersOr(64)), new RabbitThroughput(rabbit, workersOr(64)));
                }
            }
            case "latency" -> {
                try (Latency http = Latency.overHttp(cluster, workersOr(8));
                        Latency kafka = Latency.overKafka(cluster, workersOr(8))) {
                    yield duel.table(http, kafka);
                }
            }
            case "produce" ->
                duel.table(
                        new HttpProduce(cluster, workersOr(64), true), new HttpProduce(cluster, workersOr(64), false));
            default -> new IdleWorkers(cluster, workersOr(1_000)).table(duel);
        };
    }
}
