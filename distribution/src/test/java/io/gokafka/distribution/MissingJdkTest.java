package io.gokafka.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.kit.process.Image;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A clone without a JDK is told the command that installs one, and the manual has the same command. */
class MissingJdkTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Linux  | ID=debian VERSION_CODENAME=bookworm     | extrepo enable temurin
            Linux  | ID=debian VERSION_CODENAME=trixie       | openjdk-25-jdk-headless
            Linux  | ID=ubuntu ID_LIKE=debian                | openjdk-25-jdk-headless
            Linux  | ID=linuxmint ID_LIKE="ubuntu debian"    | openjdk-25-jdk-headless
            Linux  | ID=fedora                               | dnf install
            Linux  | ID=rocky ID_LIKE="rhel centos fedora"   | dnf install
            Linux  | ID=opensuse-leap ID_LIKE="suse opensuse" | zypper install
            Linux  | ID=manjaro ID_LIKE=arch                 | pacman -S
            Darwin | ID=debian                               | brew install
            """)
    void eachSystemIsToldItsCommand(String kernel, String osRelease, String expected) throws Exception {
        String command = message(kernel, osRelease, 1000)
                .lines()
                .filter(line -> line.startsWith("    "))
                .findFirst()
                .orElseThrow()
                .strip();

        assertTrue(command.contains(expected), command);
        assertTrue(Files.readString(Path.of("../docs/start/install.md")).contains("`" + command + "`"), command);
    }

    @Test
    void rootNeedsNoSudo() throws Exception {
        String message = message("Linux", "ID=arch", 0);

        assertTrue(message.contains("\n    pacman -S"), message);
    }

    @Test
    void aSystemWithoutAPackageIsToldWhereToUnpackAJdk() throws Exception {
        for (String osRelease : new String[] {"ID=other", "ID=debian VERSION_CODENAME=bullseye"}) {
            String message = message("Linux", osRelease, 1000);

            assertTrue(message.contains("into ~/.jdks"), message);
        }
    }

    /** The script looks for a compiler that no JDK has. */
    private String message(String kernel, String osRelease, int user) throws Exception {
        Path system = Files.writeString(folder.resolve("os-release"), osRelease + "\n");
        Path script = Files.writeString(
                folder.resolve("find-jdk"),
                "#!/bin/sh\nuname() { echo %s; }\nid() { echo %d; }\n".formatted(kernel, user)
                        + Files.readString(Path.of("../.mvn/find-jdk.sh"))
                                .replace("bin/javac", "bin/none")
                                .replace("/etc/os-release", system.toString()));

        Image.Result result = Image.startedBy(Path.of("/bin/sh")).run(folder, Map.of(), script.toString());

        assertEquals(1, result.exit(), result.err());
        return result.err();
    }
}
