package io.gokafka.schema.formats.protobuf;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The changes after which Square's Wire parses a text. Confluent's Java client parses with Wire, which knows fewer spellings than protoc.
 * The parsers note each change while they read. No change touches the meaning. For one thread.
 */
final class Spelling {
    private record Change(int start, int end, String replacement) {}

    private final List<Change> changes = new ArrayList<>();

    /** Positions count characters, and the end is exclusive. A change inside another change has no effect. */
    void replace(int start, int end, String replacement) {
        changes.add(new Change(start, end, replacement));
    }

    void replace(Tokens.Token token, String replacement) {
        if (!token.text().equals(replacement)) {
            replace(token.start(), token.end(), replacement);
        }
    }

    void insert(int position, String text) {
        replace(position, position, text);
    }

    String applyTo(String text) {
        if (changes.isEmpty()) {
            return text;
        }
        changes.sort(Comparator.comparingInt(Change::start).thenComparingInt(Change::end));
        StringBuilder changed = new StringBuilder();
        int position = 0;
        for (Change change : changes) {
            if (change.start() >= position) {
                changed.append(text, position, change.start()).append(change.replacement());
                position = change.end();
            }
        }
        return changed.append(text, position, text.length()).toString();
    }
}
