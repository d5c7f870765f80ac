package io.gokafka.broker.feature.links.source;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.api.storage.StorageException;
import io.gokafka.broker.datadir.IdentityFile;
import io.gokafka.broker.datadir.OwnerOnly;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Stores source settings on this broker's disk, one file per ID. A file's first line is the checksum of the rest. Thread-safe. */
final class SettingsFiles {
    static final String FOLDER = "link-secrets";
    private static final String ID = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";

    private final Path dataDirectory;
    private final Path folder;
    private final ReentrantLock writing = new ReentrantLock();

    SettingsFiles(Path dataDirectory) {
        this.dataDirectory = dataDirectory;
        this.folder = dataDirectory.resolve(FOLDER);
    }

    /** Durable when it returns. */
    void write(UUID id, SourceSettings settings) throws IOException {
        Properties properties = new Properties();
        properties.putAll(settings.values());
        StringWriter text = new StringWriter();
        properties.store(text, null);
        writing.lock();
        try {
            OwnerOnly.createDirectories(folder);
            IdentityFile.syncDirectory(dataDirectory);
            IdentityFile.replace(file(id), checksumLine(text.toString()) + text);
        } catch (ConfigException | StorageException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            writing.unlock();
        }
    }

    /** Empty if the file is missing or corrupt. */
    Optional<SourceSettings> read(UUID id) throws IOException {
        String text;
        try {
            text = Files.readString(file(id));
        } catch (NoSuchFileException | CharacterCodingException _) {
            return Optional.empty();
        }
        String body = text.substring(text.indexOf('\n') + 1);
        if (!text.equals(checksumLine(body) + body)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        properties.load(new StringReader(body));
        Map<String, String> values = new HashMap<>();
        properties.forEach((key, value) -> values.put((String) key, (String) value));
        return Optional.of(new SourceSettings(values));
    }

    /** The IDs of all files, including those left by writes that a crash interrupted. */
    Set<UUID> ids() throws IOException {
        if (!Files.isDirectory(folder)) {
            return Set.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()).replaceFirst("\\..*", ""))
                    .filter(name -> name.matches(ID))
                    .map(UUID::fromString)
                    .collect(Collectors.toSet());
        }
    }

    void delete(UUID id) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                if (String.valueOf(file.getFileName()).startsWith(id.toString())) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    private Path file(UUID id) {
        return folder.resolve(id.toString());
    }

    private static String checksumLine(String body) {
        CRC32C crc = new CRC32C();
        crc.update(body.getBytes(StandardCharsets.UTF_8));
        return "# crc32c " + Long.toHexString(crc.getValue()) + "\n";
    }
}
