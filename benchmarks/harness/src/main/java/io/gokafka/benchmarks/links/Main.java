package io.gokafka.benchmarks.links;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterException;
import io.gokafka.benchmarks.command.Command;
import io.gokafka.benchmarks.peer.Directories;
import io.gokafka.benchmarks.peer.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The command {@code benchmarks/links}; see {@link Command} for its exit codes. */
public final class Main implements Command.Options {
    /** Kept here, because a logger that nobody holds forgets its level. */
    private static final Logger CLIENTS = Logger.getLogger("org.apache.kafka");

    @Parameter(names = "--mebibytes", description = "the size of the topic")
    private int mebibytes = 2048;

    @Parameter(names = "--brokers", description = "of gokafka; the source is one broker of Kafka")
    private int brokers = 3;

    @Parameter(names = "--help", help = true)
    private boolean help;

    private Main() {}

    public static void main(String[] args) {
        CLIENTS.setLevel(Level.OFF);
        Main options = new Main();
        System.exit(Command.run("benchmarks/links", options, options::run, args));
    }

    @Override
    public void check() {
        if (mebibytes < 1 || brokers < 1) {
            throw new ParameterException("--mebibytes and --brokers must be 1 or more");
        }
    }

    @Override
    public boolean isHelp() {
        return help;
    }

    private boolean run() throws IOException, InterruptedException {
        Path image = Path.of(System.getProperty("gokafka.image"));
        Path folder = Files.createTempDirectory("gokafka-links");
        try (Peer kafka = Peer.kafka(
                        Path.of(System.getProperty("gokafka.kafka")),
                        folder.resolve("kafka"),
                        1,
                        Map.of(),
                        Optional.empty());
                Peer gokafka = Peer.gokafka(image, folder.resolve("gokafka"), brokers, Map.of(), Optional.empty());
                Copies copies = new Copies(kafka, gokafka, image, folder)) {
            copies.measure(mebibytes);
        } catch (ExecutionException e) {
            throw new IOException("a request failed: " + e.getCause() + "; the logs are in " + folder, e);
        }
        Directories.delete(folder);
        return true;
    }
}
