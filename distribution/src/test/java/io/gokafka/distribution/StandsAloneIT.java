package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.kit.process.Image;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The image needs neither the repository nor the machine that has built it. */
@Tag("ci")
class StandsAloneIT {
    private static final Path HOME = Image.home();
    private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^```.*?^```");
    private static final Pattern RELATIVE_LINK = Pattern.compile("]\\((?![a-z]+:)([^)#\\s]+)");

    @Test
    void noLinkIsDead() throws IOException {
        List<Path> pages = files(HOME, ".md").stream()
                .filter(page -> !page.startsWith(HOME.resolve("legal")))
                .toList();
        List<String> dead = new ArrayList<>();
        for (Path page : pages) {
            RELATIVE_LINK
                    .matcher(FENCED_CODE.matcher(Files.readString(page)).replaceAll(""))
                    .results()
                    .map(link -> page.resolveSibling(link.group(1)).normalize())
                    .filter(file -> !file.startsWith(HOME) || !Files.exists(file))
                    .forEach(file -> dead.add(HOME.relativize(page) + " -> " + HOME.relativize(file)));
        }

        assertEquals(List.of(), dead);
        assertTrue(
                Files.readString(HOME.resolve("docs/operations/monitoring.md")).contains("](../../monitoring)"));
    }

    @Test
    void allProtoFilesAreThere() throws IOException {
        Path sources = Path.of("../modules/transport-grpc-proto/src/main/proto");
        for (Path source : files(sources, ".proto")) {
            assertEquals(-1, Files.mismatch(source, HOME.resolve("proto").resolve(sources.relativize(source))));
        }
    }

    @Test
    void theNoticeNamesEveryLibrary() throws IOException {
        String notice = Files.readString(HOME.resolve("NOTICE"));
        Stream<String> jars = files(HOME.resolve("plugins"), ".jar").stream()
                .map(jar -> String.valueOf(jar.getFileName()))
                .filter(name -> !name.startsWith("gokafka-"))
                .map(name -> name.replaceFirst("-(\\d.*)\\.jar", " $1"));
        Stream<String> others = Stream.of("jetty-server ", "re2j ", "preact ", "htm ", "jgroups-raft ", "OpenJDK ");

        assertEquals(
                List.of(),
                Stream.concat(jars, others)
                        .filter(name -> !notice.contains(name))
                        .toList());
    }

    /** JDK 25 runs such code without a look at the processor, and crashes on a processor with fewer instructions. */
    @Test
    void theAotCachesHaveNoMachineCode() throws Exception {
        for (String command : List.of("version", "server")) {
            String log = Image.built()
                    .run(HOME, Map.of("GOKAFKA_JVM_OPTS", "-Xlog:aot*=info"), command, "--help")
                    .out();

            assertTrue(log.contains("Using AOT-linked classes: true"), log);
            assertFalse(log.contains("AOT code entries"), log);
        }
    }

    private static List<Path> files(Path folder, String ending) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            List<Path> found =
                    all.filter(file -> file.toString().endsWith(ending)).toList();
            assertFalse(found.isEmpty(), "no " + ending + " file in " + folder);
            return found;
        }
    }
}
