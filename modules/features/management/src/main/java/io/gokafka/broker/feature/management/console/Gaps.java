package io.gokafka.broker.feature.management.console;

import io.gokafka.broker.http.Json;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;

/** Collects what is missing or stale in the response to one call. The sentences become its {@code incomplete} field. Thread-safe. */
final class Gaps {
    private final Set<String> sentences = new CopyOnWriteArraySet<>();

    /** Every response depends on this broker's copy of the metadata. */
    Gaps(Backend backend) {
        if (!backend.collector().knowsMetadataLeader()) {
            String down = backend.cluster().brokers().stream()
                    .filter(broker -> !broker.alive())
                    .map(broker -> broker.id().value())
                    .collect(Collectors.joining(", "));
            add("Broker " + backend.self()
                    + " does not know of a metadata leader, so its view of topics, settings and permissions may be stale."
                    + (down.isEmpty() ? "" : " Down or unreachable: " + down + "."));
        }
    }

    void add(String sentence) {
        sentences.add(sentence);
    }

    /** Adds the sentence, if there is one. */
    void add(Optional<String> sentence) {
        sentence.ifPresent(sentences::add);
    }

    /** A response without gaps is returned unchanged. */
    Object addedTo(Object response) {
        if (sentences.isEmpty()) {
            return response;
        }
        Map<Object, Object> fields = Json.fieldsOf(response);
        fields.put("incomplete", sentences);
        return fields;
    }
}
