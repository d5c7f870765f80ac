package io.gokafka.test;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JdksTest {
    @TempDir
    Path installed;

    @Test
    void findsOnlyAJavaThatIsNewEnough() throws IOException {
        List<Path> places = List.of(installed.resolve("missing"), installed);
        install("a", "1.8.0_402");
        install("b", "24.0.1");
        assertEquals(Optional.empty(), Jdks.findIn(places));

        Path ofMacOs = install("c.jdk/Contents/Home", "25");

        assertEquals(Optional.of(ofMacOs), Jdks.findIn(places));
    }

    @Test
    void refusesANamedJavaThatIsTooOld() throws IOException {
        Path home = install("old", "21.0.4");

        assertEquals(
                "key is " + home + ", which has Java 21: name the home of a JDK 25 or newer",
                assertThrows(IllegalStateException.class, () -> Jdks.check(home, "key"))
                        .getMessage());
    }

    @Test
    void namesPlatformsAsTheBuildDoes() {
        assertEquals("linux-x86_64", Hosts.platform("Linux", "amd64"));
        assertEquals("macos-aarch64", Hosts.platform("Mac OS X", "aarch64"));
    }

    private Path install(String name, String version) throws IOException {
        Path home = Files.createDirectories(installed.resolve(name));
        Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"x\"\nJAVA_VERSION=\"" + version + "\"\n");
        return home;
    }
}
