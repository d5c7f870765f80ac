package io.gokafka.broker.feature.backups.restore;

import io.gokafka.broker.text.Printable;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/** Collects notes on how the result differs from the backup. Items with the same heading share a note. Thread-safe. */
final class Notes {
    /** The notes must fit in one metadata record. */
    private static final int MAX_CHARACTERS = 100_000;

    private static final int NOTE_CHARACTERS = 900;

    private final Map<String, Set<String>> itemsByHeading = new LinkedHashMap<>();

    /** Adds a note of complete sentences. */
    synchronized void add(String note) {
        itemsByHeading.putIfAbsent(note, new TreeSet<>());
    }

    /** Adds an item to the list under a heading, which must not end with a period. */
    synchronized void add(String heading, String item) {
        itemsByHeading.computeIfAbsent(heading, _ -> new TreeSet<>()).add(Printable.message(item));
    }

    /** All notes. A long list continues in extra notes at the end, so that {@link #bounded} keeps one note per heading. */
    synchronized List<String> all() {
        List<String> first = new ArrayList<>();
        List<String> further = new ArrayList<>();
        itemsByHeading.forEach((heading, items) -> {
            List<String> notes = items.isEmpty() ? List.of(Printable.message(heading)) : lists(heading, items);
            first.add(notes.getFirst());
            further.addAll(notes.subList(1, notes.size()));
        });
        first.addAll(further);
        return first;
    }

    private static List<String> lists(String heading, Set<String> items) {
        List<StringJoiner> notes = new ArrayList<>();
        for (String item : items) {
            if (notes.isEmpty() || notes.getLast().length() + item.length() > NOTE_CHARACTERS) {
                notes.add(new StringJoiner(", ", Printable.message(heading) + ": ", "."));
            }
            notes.getLast().add(item);
        }
        return notes.stream().map(StringJoiner::toString).toList();
    }

    /** The notes that fit in a record. A final note counts the rest, and ends with the sentence {@code where}. */
    static List<String> bounded(List<String> notes, String where) {
        return bounded(notes, MAX_CHARACTERS, where);
    }

    /** The same, with a smaller limit. */
    static List<String> bounded(List<String> notes, int maxCharacters, String where) {
        List<String> kept = new ArrayList<>();
        int characters = 0;
        for (String note : notes) {
            characters += note.length();
            if (characters > maxCharacters) {
                kept.add((notes.size() - kept.size()) + " more notes omitted. " + where);
                break;
            }
            kept.add(note);
        }
        return kept;
    }
}
