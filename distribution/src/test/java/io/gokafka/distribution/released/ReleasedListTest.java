package io.gokafka.distribution.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class ReleasedListTest {
    @Test
    void onlyARemovalInTheNewestSectionDropsALine() {
        String changelog = """
                # Changelog

                ## Unreleased

                ### Changed

                - `changed`: still there.

                ### Removed

                - `consume --old` and `api.Old`: use `consume --new`.
                - `old.*`: use `older.*`.

                ## 1.0

                ### Removed

                - `returned`: gone in this version.
                """;
        List<String> kept =
                List.of("changed", "consume --older", "consume --new", "api.Older exists", "returned", "older.window");
        List<String> removed = List.of("consume --old", "api.Old exists", "api.Old name() String", "old.window");

        assertEquals(kept, ReleasedList.without(changelog, kept));
        assertEquals(List.of(), ReleasedList.without(changelog, removed));
    }
}
