package io.gokafka.objects.file;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.tck.objects.ObjectStoreContract;
import io.gokafka.tck.storage.MemoryFolders;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderStoreTest extends ObjectStoreContract {
    @TempDir(factory = MemoryFolders.class)
    private Path folder;

    private static ObjectStore at(URI location) {
        return new FolderStoreProvider().open(location, Settings.defaults());
    }

    @Override
    protected ObjectStore open(String name) throws IOException {
        return at(Files.createDirectories(folder.resolve(name)).toUri());
    }

    @Override
    protected ObjectStore openMissing() {
        return at(folder.resolve("unmounted").toUri());
    }

    @Test
    void aMissingFolderIsNotCreated() {
        try (ObjectStore store = openMissing()) {
            assertThrows(ObjectStoreException.class, () -> store.put("k", ByteBuffer.allocate(1)));
        }
        assertFalse(Files.exists(folder.resolve("unmounted")));
    }

    @Test
    void folderGoesWithItsLastObject() throws Exception {
        try (ObjectStore store = open("store")) {
            store.put("tiers/topic/0/a", ByteBuffer.allocate(1));
            store.put("tiers/topic/1/a", ByteBuffer.allocate(1));

            store.delete("tiers/topic/0/a");
            assertFalse(Files.exists(folder.resolve("store/tiers/topic/0")));
            assertTrue(store.read("tiers/topic/1/a", 0, 1).isPresent());

            store.delete("tiers/topic/1/a");
            assertFalse(Files.exists(folder.resolve("store/tiers/topic")));
        }
    }

    @Test
    void writesAndDeletionsInOneFolderDoNotFailEachOther() throws Exception {
        try (ObjectStore store = open("store");
                ExecutorService threads = Executors.newFixedThreadPool(2)) {
            List<Future<Boolean>> writers = Stream.of("tiers/topic/0/a", "tiers/topic/0/b")
                    .map(key -> threads.submit(() -> {
                        boolean isWritten = true;
                        for (int i = 0; i < 500; i++) {
                            isWritten &= store.putIfAbsent(key, ByteBuffer.allocate(1));
                            store.delete(key);
                        }
                        return isWritten;
                    }))
                    .toList();
            for (Future<Boolean> writer : writers) {
                assertTrue(writer.get());
            }
        }
    }

    @Test
    void noKeyLeavesTheFolder() throws IOException {
        try (ObjectStore store = open("store")) {
            assertThrows(IllegalArgumentException.class, () -> store.read("../secret", 0, 1));
            assertThrows(IllegalArgumentException.class, () -> store.read("/etc/passwd", 0, 1));
        }
    }

    @Test
    void twoSlashesAreRefusedWithTheRightForm() {
        assertTrue(String.valueOf(assertThrows(ConfigException.class, () -> at(URI.create("file://mnt/backups")))
                        .getMessage())
                .contains("file:///"));
    }

    @Test
    void onlyOldTemporaryFilesAreRemoved() throws Exception {
        Path incoming = Files.createDirectories(folder.resolve("store/.incoming"));
        Path old = Files.setLastModifiedTime(Files.createFile(incoming.resolve("1")), FileTime.fromMillis(0));
        Path recent = Files.createFile(incoming.resolve("2"));
        try (ObjectStore store = open("store")) {
            store.put("k", ByteBuffer.allocate(1));
        }
        assertFalse(Files.exists(old));
        assertTrue(Files.exists(recent));
    }
}
