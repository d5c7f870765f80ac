package io.gokafka.broker.config;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The chart refuses a setting that its list lacks. {@link ConfigReferenceTest} keeps the image's configuration file complete. */
final class ChartSettingsTest {
    @Test
    void theChartKnowsEverySetting() throws IOException {
        assertEquals(
                names(
                        "distribution/src/image/conf/gokafka.properties",
                        "(?:^#(?=[a-z0-9.-]+=)| (?=consensus\\.jgroups))([a-z0-9.-]*[a-z0-9])"),
                names("deploy/helm/gokafka/files/settings.txt", "^([a-z0-9.-]+)$"),
                "the chart's list of settings is outdated; run deploy/render.sh");
    }

    private static List<String> names(String file, String line) throws IOException {
        Path root = Path.of("").toAbsolutePath();
        while (Files.notExists(root.resolve(file))) {
            root = Objects.requireNonNull(root.getParent(), file);
        }
        return Pattern.compile(line, Pattern.MULTILINE)
                .matcher(Files.readString(root.resolve(file)))
                .results()
                .map(match -> match.group(1))
                .sorted()
                .toList();
    }
}
