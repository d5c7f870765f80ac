package io.gokafka.broker.registry;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.SchemaDefinition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Orders versions for an import. Pure. */
public final class ReferenceOrder {
    private ReferenceOrder() {}

    /**
     * Puts each version after those that it references, and after the earlier versions of its subject.
     *
     * @param versions in ascending order within each subject
     */
    public static <T> List<T> of(List<T> versions, Function<T, ListSchemas.Entry> entryOf) {
        Map<String, Deque<T>> waiting = new HashMap<>();
        versions.forEach(
                each -> waiting.computeIfAbsent(entryOf.apply(each).version().subject(), _ -> new ArrayDeque<>())
                        .add(each));
        List<T> ordered = new ArrayList<>();
        for (T each : versions) {
            addUpTo(entryOf.apply(each).position(), waiting, entryOf, ordered);
        }
        return ordered;
    }

    private static <T> void addUpTo(
            ListSchemas.Position last,
            Map<String, Deque<T>> waiting,
            Function<T, ListSchemas.Entry> entryOf,
            List<T> ordered) {
        Deque<T> ofSubject = waiting.getOrDefault(last.subject(), new ArrayDeque<>());
        while (!ofSubject.isEmpty()
                && entryOf.apply(ofSubject.getFirst()).version().version() <= last.version()) {
            T next = ofSubject.removeFirst();
            for (SchemaDefinition.Reference reference :
                    entryOf.apply(next).schema().references()) {
                addUpTo(new ListSchemas.Position(reference.subject(), reference.version()), waiting, entryOf, ordered);
            }
            ordered.add(next);
        }
    }
}
