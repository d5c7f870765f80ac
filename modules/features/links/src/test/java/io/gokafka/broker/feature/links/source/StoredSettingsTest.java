package io.gokafka.broker.feature.links.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.source.SourceSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StoredSettingsTest {
    private static final UUID ID = new UUID(1, 2);

    @Test
    void onlyTheOwnerReadsAFileAndADamagedFileCountsAsMissing(@TempDir Path folder) throws IOException {
        SourceSettings settings = new SourceSettings(Map.of("sasl.password", " größe=\\\nsecret"));
        SettingsFiles files = new SettingsFiles(folder);
        files.write(ID, settings);
        assertEquals(Optional.of(settings), new SettingsFiles(folder).read(ID));

        Path file = folder.resolve(SettingsFiles.FOLDER).resolve(ID.toString());
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        Files.writeString(file, Files.readString(file).replace("secret", "secreT"));
        assertEquals(Optional.empty(), files.read(ID));
        files.delete(ID);
        assertEquals(Set.of(), files.ids());
    }

    @Test
    void settingsWaitForTheirRecordAndGoWithIt() {
        UUID never = new UUID(3, 4);
        Set<UUID> stored = Set.of(ID, never);
        UnusedSettings unused = new UnusedSettings();
        assertEquals(Set.of(), unused.find(stored, Set.of(), Instant.EPOCH));
        assertEquals(Set.of(), unused.find(stored, Set.of(ID), Instant.EPOCH));
        assertEquals(Set.of(ID), unused.find(stored, Set.of(), Instant.EPOCH));
        assertEquals(Set.of(never), unused.find(stored, Set.of(ID), Instant.EPOCH.plus(UnusedSettings.GRACE)));
    }
}
