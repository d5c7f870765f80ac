package io.gokafka.cli.command.schedules;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.error.CliException;
import io.gokafka.common.text.TerminalText;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The encoding of keys on the command line. */
final class KeyOptions {
    @Parameter(names = "--base64", order = 10, description = "Treat KEY as Base64, for binary keys")
    private boolean isBase64;

    byte[] bytes(String key) {
        if (key.isEmpty()) {
            throw CliException.usage("KEY is empty; specify the key of a scheduled record");
        }
        try {
            return isBase64 ? Base64.getDecoder().decode(key) : key.getBytes(StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw CliException.usage(
                    "'" + TerminalText.printable(key) + "' is not valid Base64; omit --base64 for a text key");
        }
    }
}
