package io.gokafka.cli;

import io.gokafka.launcher.embedded.HostProcess;
import java.nio.file.Path;

/**
 * The entry point of the test broker's child process. It is here rather than beside {@link HostProcess} because the JVM uses the image's
 * AOT cache only with the main module that the cache was recorded with.
 */
public final class TestHostMain {
    private TestHostMain() {}

    /** Takes the directory that contains {@code plugins}. */
    public static void main(String[] args) {
        HostProcess.run(Path.of(args[0]));
    }
}
