package io.gokafka.benchmarks.aged;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterException;
import io.gokafka.benchmarks.command.Command;
import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The command {@code benchmarks/aged}; see {@link Command} for its exit codes. */
public final class Main implements Command.Options {
    /** A logger that nobody holds forgets its level. */
    private static final Logger CLIENTS = Logger.getLogger("org.apache.kafka");

    /** The scrub's reads would count as those of a start or a replay. */
    private static final Map<String, String> SETTINGS =
            Map.of("storage", "rocksdb", "retention-check-interval", "5s", "scrub-rate", "0");

    @Parameter(
            names = "--gigabytes",
            description = "what retention keeps, 2 or more. The disk needs twice as much free space")
    int gigabytes = 2;

    @Parameter(
            names = "--settle-seconds",
            description = "how long rewrites are counted after the last write. Some rewrites wait for five minutes")
    int settleSeconds = 360;

    @Parameter(names = "--image", description = "the folder of the image that is measured")
    Path image = Path.of(System.getProperty("gokafka.image", ""));

    @Parameter(names = "--dir", description = "where the broker keeps its data; not in memory")
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Parameter(
            names = {"--help", "-h"},
            description = "this text",
            help = true)
    boolean help;

    private Main() {}

    public static void main(String[] args) {
        CLIENTS.setLevel(Level.OFF);
        Main main = new Main();
        System.exit(Command.run("benchmarks/aged", main, main::run, args));
    }

    @Override
    public boolean isHelp() {
        return help;
    }

    @Override
    public void check() {
        if (gigabytes < 2 || gigabytes > 1000) {
            throw new ParameterException("--gigabytes must be 2 to 1000, not " + gigabytes);
        }
        if (settleSeconds < 0) {
            throw new ParameterException("--settle-seconds must be 0 or more, not " + settleSeconds);
        }
    }

    private boolean run() throws IOException, InterruptedException {
        Path folder = Files.createTempDirectory(directory, "gokafka-aged");
        try (Peer peer = Peer.gokafka(image, folder, 1, SETTINGS, Optional.empty())) {
            System.out.println("| | " + gigabytes + " GB |\n| --- | ---: |");
            new Trial(peer, new Topics(peer, gigabytes * 1_000_000_000L), System.out::println)
                    .run(Duration.ofSeconds(settleSeconds));
            return true;
        } catch (ExecutionException e) {
            throw new IOException("a request has failed: " + e.getCause(), e);
        } finally {
            Directories.delete(folder);
        }
    }
}
