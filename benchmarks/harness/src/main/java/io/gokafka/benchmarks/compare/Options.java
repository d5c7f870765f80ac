package io.gokafka.benchmarks.compare;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParameterException;
import io.gokafka.benchmarks.command.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** The command line. JCommander sets the fields. */
final class Options implements Command.Options {
    /** The cases of two versions when none are chosen: what a change to the write or the read path shows in. */
    private static final String VERSIONS_DIFFER = "acks=all, .* (1|12) partitions?, default|^consume|one at a time";

    @Parameter(
            names = "--contenders",
            description =
                    "who is compared, separated by commas; gokafka-file, gokafka-rocksdb and gokafka-builtin are three more")
    List<String> contenders = Contender.usual();

    @Parameter(
            names = "--only",
            description =
                    "a regular expression: only cases in whose title it is found. The cases 'storage:' run only then")
    String only = "";

    @Parameter(
            names = "--rounds",
            description =
                    "how often each case is measured; medians are printed. 3. With --against: how often the brokers are started anew; 1")
    private @Nullable Integer rounds;

    @Parameter(names = "--image", description = "the folder of the image that is measured")
    Path image = Path.of(System.getProperty("gokafka.image", ""));

    @Parameter(
            names = "--against",
            description =
                    "the folder of another image, of an earlier version perhaps: the two are compared, and not Kafka")
    private @Nullable Path against;

    @Parameter(names = "--pairs", description = "with --against: how often a case is measured of each, in turns")
    int pairs = 6;

    @Parameter(
            names = "--storage",
            description = "with --against: the storage of both images; without this flag, each image has its default")
    String storage = "";

    @Parameter(
            names = "--consensus",
            description =
                    "with --against: the consensus of the measured image. The other image has its default, and may be the same folder")
    String consensus = "";

    @Parameter(
            names = "--warm-up-minutes",
            description =
                    "how long a case is repeated at most for one contender, over all rounds, until the compilers take under 5 % of the CPU time")
    int warmUpMinutes = 15;

    @Parameter(names = "--scale", description = "how much is sent, against what it takes to measure well")
    double scale = 1;

    @Parameter(names = "--dir", description = "where brokers keep their data: on the disk that is of interest")
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));

    @Parameter(
            names = "--out",
            description =
                    "a folder, into which comparison.md and its pictures are written; without it, the tables are printed")
    Path out = Path.of("");

    @Parameter(
            names = "--tls",
            description =
                    "with mutual TLS for clients and between brokers; only the capacity cases and those that Kafka's tools measure")
    boolean tls;

    @Parameter(names = "--list", description = "prints the titles of the cases, and ends")
    boolean list;

    @Parameter(
            names = {"--help", "-h"},
            description = "this text",
            help = true)
    boolean help;

    @Override
    public boolean isHelp() {
        return help;
    }

    @Override
    public void check() {
        require(!contenders.isEmpty(), "--contenders names none");
        for (String contender : contenders) {
            require(
                    Contender.named(contender).isPresent(),
                    "--contenders are " + String.join(", ", Contender.options()) + ", not " + contender);
        }
        require(rounds() >= 1 && rounds() <= 100, "--rounds must be 1 to 100, not " + rounds());
        require(pairs >= 1 && pairs <= 100, "--pairs must be 1 to 100, not " + pairs);
        require(warmUpMinutes >= 0, "--warm-up-minutes must be 0 or more, not " + warmUpMinutes);
        require(
                storage.isEmpty() || against != null,
                "--storage needs --against; otherwise name gokafka-file or gokafka-rocksdb in --contenders");
        require(
                consensus.isEmpty() || against != null,
                "--consensus needs --against; otherwise name gokafka-builtin in --contenders");
        if (against != null) {

            requireImage("--against", against);
            requireImage("--image", image);
            require(
                    out.toString().isEmpty(),
                    "--out is for the comparison with Kafka; with --against, the table is printed");
        }
        require(scale >= 0.01 && scale <= 100, "--scale must be 0.01 to 100, not " + scale);
        try {
            Pattern.compile(only);
        } catch (PatternSyntaxException e) {
            throw new ParameterException("--only is no regular expression: " + e.getMessage());
        }
    }

    List<Contender> chosen() {
        return contenders.stream()
                .map(name -> Contender.named(name).orElseThrow())
                .distinct()
                .toList();
    }

    Duration warmUpLimit() {
        return Duration.ofMinutes(warmUpMinutes);
    }

    int rounds() {
        return rounds != null ? rounds : against == null ? 3 : 1;
    }

    /** The image that the present one is compared with, if it is not Kafka. */
    Optional<Path> against() {
        return Optional.ofNullable(against);
    }

    List<Case> cases() {
        Pattern wanted = Pattern.compile(only.isEmpty() && against != null ? VERSIONS_DIFFER : only);
        return Cases.all().stream()
                .filter(c -> wanted.matcher(c.title()).find())
                .filter(c -> !tls
                        || !(c instanceof LifeCase
                                || c instanceof NewBrokerCase
                                || c instanceof CommitLatencyCase
                                || (c.usesPrebuiltBatches() && !(c instanceof CapacityCase))))
                .filter(c -> !only.isEmpty() || !(c instanceof StorageCase))
                .toList();
    }

    private static void requireImage(String option, Path folder) {
        require(
                Files.isExecutable(folder.resolve("bin/gokafka")),
                option + " must be the folder of an image, with bin/gokafka in it, not " + folder);
    }

    private static void require(boolean holds, String message) {
        if (!holds) {
            throw new ParameterException(message);
        }
    }
}
