package io.gokafka.cli.command.server;

import io.gokafka.broker.config.Installation;
import io.gokafka.cli.error.CliException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Locates the launcher script. */
final class Launcher {
    private Launcher() {}

    /** The script that starts brokers as child processes. */
    static Path find() {
        if (System.getProperty("os.name", "").startsWith("Windows")) {
            // Windows has no SIGTERM, and ending gokafka.cmd would leave its broker running.
            throw CliException.failed(
                    "'gokafka cluster' is not supported on Windows; start one broker with 'gokafka server',"
                            + " or three with 'docker compose up'");
        }
        return Installation.current()
                .home()
                .map(home -> home.resolve("bin").resolve("gokafka"))
                .filter(Files::isExecutable)
                .orElseThrow(
                        () -> CliException.failed(
                                "cannot find the bin/gokafka launcher, which is needed to start the brokers; run this command through it"));
    }
}
