package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.gokafka.api.record.Header;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

final class IdempotencyKeyTest {
    private static List<NewRecord> records(String key, String value) {
        return List.of(new NewRecord(
                OptionalInt.empty(), key.getBytes(UTF_8), value.getBytes(UTF_8), List.of(new Header("h", null))));
    }

    @Test
    void usersDoNotShareKeys() {
        long id = IdempotencyKey.of("ann", "1", records("k", "v")).id();
        assertNotEquals(id, IdempotencyKey.of("bob", "1", records("k", "v")).id());
        assertNotEquals(id, IdempotencyKey.of("an", "n1", records("k", "v")).id());
    }

    @Test
    void bytesThatMoveBetweenFieldsChangeTheContent() {
        assertNotEquals(
                IdempotencyKey.of("ann", "1", records("ab", "c")).content(),
                IdempotencyKey.of("ann", "1", records("a", "bc")).content());
    }

    /** A retry may reach a broker of another version. */
    @Test
    void theHashesNeverChange() {
        assertEquals(
                new IdempotencyKey(0xbf30f3f58ddf9057L, 0xaf1d8c0767aaf353L),
                IdempotencyKey.of("ann", "1", records("k", "v")));
    }
}
