package io.gokafka.benchmarks.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.beust.jcommander.JCommander;
import com.beust.jcommander.ParameterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OptionsTest {
    private static Options parsed(String... args) {
        Options options = new Options();
        JCommander.newBuilder().addObject(options).build().parse(args);
        options.check();
        return options;
    }

    @Test
    void casesAreChosenByWhatIsFoundInTheirTitles() {
        assertEquals(
                List.of(
                        "produce: acks=all, 100 B, 1 partition, default",
                        "produce: acks=all, 100 B, 1 partition, tuned"),
                parsed("--only", "acks=all, 100 B, 1 p").cases().stream()
                        .map(Case::title)
                        .toList());
        assertEquals(
                Cases.all().size() - StorageCase.values().length,
                parsed().cases().size());
        assertEquals(List.of(StorageCase.values()), parsed("--only", "^storage").cases());
    }

    @Test
    void contendersAreNamed() {
        assertEquals(
                List.of(Contender.KAFKA_SYNCED, Contender.GOKAFKA),
                parsed("--contenders", "kafka-synced,gokafka").chosen());
    }

    @Test
    void whatIsWrongIsSaid() {
        ParameterException refused = assertThrows(ParameterException.class, () -> parsed("--contenders", "pulsar"));
        assertEquals(
                "--contenders are kafka, kafka-synced, gokafka, gokafka-file, gokafka-rocksdb, gokafka-builtin, not pulsar",
                refused.getMessage());
        assertThrows(ParameterException.class, () -> parsed("--rounds", "0"));
        assertThrows(ParameterException.class, () -> parsed("--only", "("));
        assertThrows(ParameterException.class, () -> parsed("--scale", "0"));
    }

    @Test
    void twoVersionsAreComparedByTheCasesThatShowMost(@TempDir Path image) throws IOException {
        Path launcher = Files.createDirectory(image.resolve("bin")).resolve("gokafka");
        ParameterException refused = assertThrows(
                ParameterException.class, () -> parsed("--image", image.toString(), "--against", image.toString()));
        assertEquals(
                "--against must be the folder of an image, with bin/gokafka in it, not " + image, refused.getMessage());
        Files.createFile(launcher, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        Options options = parsed("--image", image.toString(), "--against", image.toString());
        assertEquals(
                List.of(
                        "produce: acks=all, 100 B, 1 partition, default",
                        "produce: acks=all, 100 B, 12 partitions, default",
                        "produce: acks=all, 1000 B, 1 partition, default",
                        "produce: acks=all, 1000 B, 12 partitions, default",
                        "consume: 100 B",
                        "consume: 1000 B",
                        "latency: end to end, 100 B, one at a time"),
                options.cases().stream().map(Case::title).toList());
        assertEquals(1, options.rounds());
    }
}
