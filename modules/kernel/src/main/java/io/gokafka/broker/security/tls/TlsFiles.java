package io.gokafka.broker.security.tls;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.text.TextFiles;
import io.gokafka.common.tls.KeyFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the configured TLS files. All methods throw {@link ConfigException} if a file cannot be read. Not thread-safe. */
public final class TlsFiles {
    /** The file that {@code secure revoke} writes. It is found next to {@code tls-ca-file}, so it needs no setting and no restart. */
    private static final String REVOKED = "revoked.pem";

    private final Settings settings;
    private boolean hasSeenRevoked;

    /** Reads nothing yet. */
    public TlsFiles(Settings settings) {
        this.settings = settings;
    }

    /** Reads the file that a setting points to, if it is set. */
    public Optional<KeyFile> read(ConfigKey<Optional<Path>> key) {
        return settings.get(key).map(file -> KeyFile.read(file, password()));
    }

    /** The broker certificate, its key, and the CAs. */
    List<KeyFile> ofBrokers() {
        KeyFile certificate = needed(SecurityKeys.CERTIFICATE);
        return List.of(certificate, read(SecurityKeys.KEY).orElse(certificate), needed(SecurityKeys.AUTHORITIES));
    }

    /** The client-facing certificate and its key, or an empty list. */
    List<KeyFile> forClients() {
        Optional<KeyFile> key = read(SecurityKeys.CLIENTS_KEY);
        Optional<KeyFile> certificate = read(SecurityKeys.CLIENTS_CERTIFICATE);
        if (certificate.isEmpty() && key.isPresent()) {
            throw new ConfigException(
                    "setting 'tls-clients-key-file' has no effect without 'tls-clients-certificate-file': set both");
        }
        return certificate.map(file -> List.of(file, key.orElse(file))).orElse(List.of());
    }

    /** One reader per revocation list file, so that a broken file does not hold up the others. */
    List<Supplier<List<KeyFile>>> revocations() {
        List<Supplier<List<KeyFile>>> readers = new ArrayList<>();
        settings.get(SecurityKeys.REVOCATIONS).forEach(file -> readers.add(() -> List.of(KeyFile.read(file, ""))));
        readers.add(this::revoked);
        return readers;
    }

    /** Once the file has been used it is required, or its brief absence would undo the revocations. */
    private List<KeyFile> revoked() {
        Optional<Path> beside = settings.get(SecurityKeys.AUTHORITIES)
                .map(file -> file.resolveSibling(REVOKED))
                .filter(file -> hasSeenRevoked || Files.exists(file));
        hasSeenRevoked = beside.isPresent();
        return beside.map(file -> KeyFile.read(file, "")).stream().toList();
    }

    private KeyFile needed(ConfigKey<Optional<Path>> key) {
        return read(key)
                .orElseThrow(
                        () -> new ConfigException(
                                "setting 'security' requires TLS, but '" + key.name()
                                        + "' is not set; 'gokafka secure init --hosts HOST,...' generates the files and a configuration"));
    }

    private String password() {
        return settings.get(SecurityKeys.PASSWORD).map(TlsFiles::firstLine).orElse("");
    }

    private static String firstLine(Path file) {
        try {
            return TextFiles.readLines(file).stream().findFirst().orElse("");
        } catch (IOException e) {
            throw new ConfigException(
                    "cannot read " + SecurityKeys.PASSWORD.name() + " " + file + ": " + FileErrors.explain(e));
        }
    }
}
