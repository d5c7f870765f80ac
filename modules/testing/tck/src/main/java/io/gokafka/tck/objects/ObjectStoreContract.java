package io.gokafka.tck.objects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What every {@link ObjectStore} must do. A plugin's test extends this class, and implements {@link #open} and {@link #openMissing}. */
public abstract class ObjectStoreContract {
    private static final int ALL = Integer.MAX_VALUE / 2;

    private final List<ObjectStore> opened = new ArrayList<>();
    private final String place = "test-" + UUID.randomUUID();

    /** For subclasses. */
    protected ObjectStoreContract() {}

    /** Opens a store. The same name must give the same store, and a new name an empty one. */
    protected abstract ObjectStore open(String name) throws IOException;

    /** Opens a store whose bucket or directory does not exist. */
    protected abstract ObjectStore openMissing() throws IOException;

    private ObjectStore store(String name) throws IOException {
        opened.add(open(name));
        return opened.getLast();
    }

    /** Closes the stores of a test. */
    @AfterEach
    public void closeStores() {
        opened.forEach(ObjectStore::close);
    }

    private static ByteBuffer text(String text) {
        return StandardCharsets.UTF_8.encode(text);
    }

    private static Map<String, Long> list(ObjectStore store, String prefix) throws InterruptedException {
        Map<String, Long> sizes = new HashMap<>();
        store.list(prefix, object -> assertNull(sizes.put(object.key(), object.size())));
        return sizes;
    }

    /** Also works for a buffer that is a slice of an array. */
    @Test
    public void anotherClientReadsWhatWasPut() throws Exception {
        byte[] bytes = new byte[9 << 20];
        new Random(1).nextBytes(bytes);
        ByteBuffer content = ByteBuffer.wrap(bytes).slice(7, 8 << 20).position(3);
        store(place).put("logs/a/b-1", content);

        assertEquals(3, content.position());
        assertEquals(Optional.of(content), store(place).read("logs/a/b-1", 0, ALL));
    }

    /** A read is short only at the end. */
    @Test
    public void aReadHasTheRangeThatWasAskedFor() throws Exception {
        ObjectStore store = store(place);
        store.put("k", text("0123456789"));
        store.put("empty", text(""));

        assertEquals(Optional.of(text("0")), store.read("k", 0, 1));
        assertEquals(Optional.of(text("345")), store.read("k", 3, 3));
        assertEquals(Optional.of(text("89")), store.read("k", 8, 5));
        assertEquals(Optional.of(text("")), store.read("k", 20, 5));
        assertEquals(Optional.of(text("")), store.read("empty", 0, 5));
        assertEquals(Optional.empty(), store.read("other/key", 0, 5));
    }

    /** A deletion can be repeated. */
    @Test
    public void aPutReplacesAndADeletionRemoves() throws Exception {
        ObjectStore store = store(place);
        store.put("a/k", text("the first"));
        store.put("a/k", text("second"));
        assertEquals(Optional.of(text("second")), store.read("a/k", 0, ALL));

        store.delete("a/k");
        store.delete("a/k");
        assertEquals(Optional.empty(), store.read("a/k", 0, ALL));
        assertEquals(Map.of(), list(store, "a/"));
    }

    /** Repeating it with the same bytes succeeds. */
    @Test
    public void aConditionalPutKeepsTheFirstObject() throws Exception {
        assertTrue(store(place).putIfAbsent("claim", text("one")));
        ObjectStore other = store(place);

        assertFalse(other.putIfAbsent("claim", text("on")));
        assertFalse(other.putIfAbsent("claim", text("one more")));
        assertTrue(other.putIfAbsent("claim", text("one")));
        assertEquals(Optional.of(text("one")), other.read("claim", 0, ALL));
    }

    /** More objects than S3 lists in one page. */
    @Test
    public void aListHasEachObjectBelowItsPrefixOnce() throws Exception {
        ObjectStore store = store(place);
        Map<String, Long> expected = new HashMap<>();
        IntStream.range(0, 1_010)
                .forEach(i -> expected.put(
                        "logs/" + i % 3 + "/" + i, (long) Integer.toString(i).length()));
        try (ExecutorService threads = Executors.newFixedThreadPool(8)) {
            for (String key : expected.keySet()) {
                var _ = threads.submit(() -> {
                    store.put(key, text(key.substring(key.lastIndexOf('/') + 1)));
                    return key;
                });
            }
        }
        store.put("logs2/other", text("x"));
        store(place + "2").put("logs/of-another-store", text("x"));

        assertEquals(expected, list(store, "logs/"));
        assertEquals(Map.of(), list(store, "points/"));
    }

    /** Otherwise a backup would mistake a missing mount for a store without backups. */
    @Test
    public void aMissingStoreIsNoEmptyStore() throws Exception {
        try (ObjectStore store = openMissing()) {
            assertFalse(assertThrows(ObjectStoreException.class, () -> store.read("k", 0, 1))
                    .mayPass());
            assertFalse(assertThrows(ObjectStoreException.class, () -> list(store, "a/"))
                    .mayPass());
        }
    }
}
