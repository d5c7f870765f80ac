package io.gokafka.broker.datadir;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The secret in the link to a broker's console. Nothing in an HTTP request shows whether it came through a proxy, so a visitor proves
 * access to the broker's machine with this token. Only the broker's user can read the file, and deleting it revokes the token at once.
 *
 * <p>The file is not fsynced, because a lost token is simply replaced. Methods block on the disk, and never throw if it fails.
 */
public record ConsoleToken(Path dataDirectory) {
    /** The name of the file in the data directory. */
    public static final String FILE = "console.token";

    private static final System.Logger LOG = System.getLogger(ConsoleToken.class.getName());
    private static final int BYTES = 16;

    /** Generates a token unless there is one. Only the broker that has locked the directory may call this, from one thread at a time. */
    public void create() {
        if (read().isPresent()) {
            return;
        }
        byte[] token = new byte[BYTES];
        new SecureRandom().nextBytes(token);
        Path file = dataDirectory.resolve(FILE);
        try (OutputStream out = Channels.newOutputStream(OwnerOnly.open(file, CREATE, TRUNCATE_EXISTING, WRITE))) {
            out.write((HexFormat.of().formatHex(token) + "\n").getBytes(US_ASCII));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot write {0}, so the console will not show records: {1}", file, e.toString());
        }
    }

    /** The token; empty if the file is missing, unreadable or incomplete. */
    public Optional<String> read() {
        try {
            return Optional.of(Files.readString(dataDirectory.resolve(FILE)).strip())
                    .filter(token ->
                            token.length() >= 2 * BYTES && token.chars().allMatch(HexFormat::isHexDigit));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Whether a visitor has presented the token. Compares in constant time. */
    public boolean matches(String presented) {
        return presented.length() >= 2 * BYTES
                && read().filter(token -> MessageDigest.isEqual(token.getBytes(US_ASCII), presented.getBytes(US_ASCII)))
                        .isPresent();
    }

    /** The query that passes the token to the console's page; empty if there is no token. */
    public String query() {
        return read().map(token -> "?token=" + token).orElse("");
    }
}
