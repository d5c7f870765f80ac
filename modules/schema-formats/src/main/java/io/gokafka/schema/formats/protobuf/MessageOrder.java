package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.Descriptors.Descriptor;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Predicate;

/**
 * Where a text declares its messages. A map or a group implies a message at the place of its field. protoc counts an implied message in
 * the message indexes, and Confluent's Java client does not. Both agree when each scope has its declared messages first. For one thread.
 */
final class MessageOrder {
    private record Span(int start, int end) {}

    private final Tokens tokens;

    /** By the start of a scope's first statement that implies a message: the messages that are declared later. */
    private final Map<Integer, List<Span>> arrivals = new HashMap<>();

    /** The end of each of those messages by its start. A place of arrival has its own position as the end. */
    private final NavigableMap<Integer, Integer> cuts = new TreeMap<>();

    private final Set<String> declaredNames = new HashSet<>();

    MessageOrder(Tokens tokens) {
        this.tokens = tokens;
    }

    /** The statements of one message, or of the file. */
    final class Scope {
        private final IntSupplier messageCount;
        private int firstImplied = -1;

        private Scope(IntSupplier messageCount) {
            this.messageCount = messageCount;
        }

        void read(Runnable statement) {
            int start = tokens.endOfStatement();
            boolean declares = tokens.at("message");
            int before = messageCount.getAsInt();
            statement.run();
            if (declares && firstImplied >= 0) {
                Span late = new Span(start, tokens.endOfStatement());
                arrivals.computeIfAbsent(firstImplied, _ -> new ArrayList<>()).add(late);
                cuts.put(firstImplied, firstImplied);
                cuts.put(late.start(), late.end());
            } else if (!declares && firstImplied < 0 && messageCount.getAsInt() > before) {
                firstImplied = start;
            }
        }
    }

    /** A scope whose declared and implied messages the supplier counts. */
    Scope scope(IntSupplier messageCount) {
        return new Scope(messageCount);
    }

    /** Notes a message that is written out, and may be the entry of a map. */
    void declared(String fullName) {
        declaredNames.add(fullName);
    }

    /** A text may name its package behind its messages, and the names were then noted without the package. */
    Predicate<Descriptor> isDeclared() {
        Set<String> names = Set.copyOf(declaredNames);
        return type -> names.contains(type.getFullName()) || names.contains(Messages.localName(type));
    }

    /** The text with the declared messages of each scope before the implied ones. Comments move with their messages. */
    String declaredFirst(String text) {
        StringBuilder moved = new StringBuilder();
        copy(text, new Span(0, text.length()), 0, moved);
        return moved.toString();
    }

    private void copy(String text, Span span, int firstCut, StringBuilder out) {
        int position = span.start();
        for (var cut = cuts.ceilingEntry(firstCut);
                cut != null && cut.getKey() < span.end();
                cut = cuts.ceilingEntry(Math.max(position, cut.getKey() + 1))) {
            out.append(text, position, cut.getKey());
            for (Span late : arrivals.getOrDefault(cut.getKey(), List.of())) {
                copy(text, late, late.start() + 1, out);
            }
            position = cut.getValue();
        }
        out.append(text, position, span.end());
    }
}
