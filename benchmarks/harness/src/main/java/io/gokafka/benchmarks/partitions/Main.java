package io.gokafka.benchmarks.partitions;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterException;
import io.gokafka.benchmarks.command.Command;
import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Node;
import io.gokafka.benchmarks.peer.Peer;
import io.gokafka.benchmarks.report.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.ObjDoubleConsumer;
import java.util.logging.LogManager;

/** The command line of {@code benchmarks/partitions}. JCommander sets the fields. */
public final class Main implements Command.Options {
    private static final String CONTENDER = "gokafka";

    @Parameter(
            names = "--brokers",
            description = "1, which is killed and started again, or 3 to 9, of which one is killed")
    private int brokers = 1;

    @Parameter(names = "--partitions", description = "how many; each has three replicas, or one on one broker")
    private int partitions = 10_000;

    @Parameter(names = "--rounds", description = "how often all is repeated with new brokers; medians are printed")
    private int rounds = 1;

    @Parameter(
            names = "--idle-seconds",
            description = "how long brokers are left to settle, and then watched while idle")
    private int idleSeconds = 20;

    @Parameter(
            names = "--console",
            description =
                    "instead: a topic for each partition, a group for every five, and the times of the console and a scrape")
    private boolean console;

    @Parameter(names = "--consensus", description = "the brokers' consensus plugin: jgroups-raft or builtin")
    private String consensus = "jgroups-raft";

    @Parameter(names = "--image", description = "the folder of the image that is measured")
    private Path image = Path.of(System.getProperty("gokafka.image", ""));

    @Parameter(names = "--dir", description = "where brokers keep their data: on the disk that is of interest")
    private Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Parameter(
            names = {"--help", "-h"},
            description = "this text",
            help = true)
    private boolean help;

    private Main() {}

    public static void main(String[] args) {
        LogManager.getLogManager().reset(); // Kafka's clients log a line for each partition that they retry
        Main main = new Main();
        System.exit(Command.run("partitions", main, main::run, args));
    }

    @Override
    public void check() {
        if (brokers != 1 && (brokers < 3 || brokers > 9)) {
            throw new ParameterException("--brokers must be 1, or 3 to 9, not " + brokers);
        }
        if (partitions < 1 || rounds < 1 || idleSeconds < 1) {
            throw new ParameterException("--partitions, --rounds and --idle-seconds must be 1 or more");
        }
    }

    @Override
    public boolean isHelp() {
        return help;
    }

    private boolean run() throws IOException, InterruptedException {
        Results results = Results.toTheFirst(List.of(CONTENDER));
        Map<String, String> settings = Map.of("consensus", consensus, "console-records", "everywhere");
        for (int round = 1; round <= rounds; round++) {
            System.err.println("partitions: round " + round + " of " + rounds);
            results.nextRound();
            Path data = Files.createTempDirectory(directory, "gokafka-partitions");
            try (Peer peer = Peer.gokafka(image, data, brokers, settings, Optional.empty())) {
                ObjDoubleConsumer<String> measured = (what, value) -> results.add(what, CONTENDER, value);
                if (console) {
                    new ConsoleTrial(peer, partitions, measured).run();
                } else {
                    new Trial(peer, partitions, measured).run(idleSeconds);
                }
                for (Node node : peer.nodes()) {
                    node.kill(); // the data is deleted next
                }
            } catch (ExecutionException e) {
                throw new IOException("a request has failed: " + e.getCause(), e);
            } finally {
                Directories.delete(data);
            }
        }
        System.out.print(results.table(""));
        return true;
    }
}
