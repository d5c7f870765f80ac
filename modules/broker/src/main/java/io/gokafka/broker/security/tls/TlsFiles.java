package io.gokafka.broker.security.tls;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.tls.KeyFile;
import io.gokafka.broker.config.SecurityKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The content of the TLS files at one moment. Contents are compared, not times: Kubernetes replaces secrets by switching a link. */
record TlsFiles(KeyFile certificate, KeyFile key, KeyFile authorities) {
    static TlsFiles read(Settings settings) {
        String password =
                settings.get(SecurityKeys.PASSWORD).map(TlsFiles::password).orElse("");
        KeyFile certificate = KeyFile.read(needed(settings, SecurityKeys.CERTIFICATE), password);
        return new TlsFiles(
                certificate,
                settings.get(SecurityKeys.KEY)
                        .map(file -> KeyFile.read(file, password))
                        .orElse(certificate),
                KeyFile.read(needed(settings, SecurityKeys.AUTHORITIES), password));
    }

    private static Path needed(Settings settings, ConfigKey<Optional<Path>> key) {
        return settings.get(key)
                .orElseThrow(() -> new ConfigException("setting 'security' asks for TLS, but '" + key.name()
                        + "' is not set; 'gokafka secure init --hosts HOST,...' makes the files and a configuration"));
    }

    private static String password(Path file) {
        try {
            return Files.readString(file).lines().findFirst().orElse("");
        } catch (IOException e) {
            throw new ConfigException(SecurityKeys.PASSWORD.name() + " " + file + " cannot be read: " + e);
        }
    }
}
