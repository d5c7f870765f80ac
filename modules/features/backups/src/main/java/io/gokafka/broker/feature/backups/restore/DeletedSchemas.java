package io.gokafka.broker.feature.backups.restore;

import io.gokafka.api.request.ListSchemas;
import io.gokafka.broker.feature.contract.RegistryContent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The schemas of a cluster's own backup that the cluster has deleted permanently since. Pure.
 *
 * @param ofTopics the versions in the subjects of some topics, with the versions that those refer to; empty for none
 * @param ofOtherSubjects how many other versions are deleted
 */
record DeletedSchemas(Optional<RegistryContent> ofTopics, long ofOtherSubjects) {
    static DeletedSchemas of(RegistryContent stored, RegistryContent here, List<String> topics) {
        Set<Integer> known =
                here.versions().stream().map(entry -> entry.version().id()).collect(Collectors.toSet());
        List<ListSchemas.Entry> deleted = stored.versions().stream()
                .filter(entry -> !known.contains(entry.version().id()))
                .toList();
        Map<ListSchemas.Position, ListSchemas.Entry> byPosition =
                stored.versions().stream().collect(Collectors.toMap(ListSchemas.Entry::position, entry -> entry));
        Deque<ListSchemas.Entry> open = deleted.stream()
                .filter(entry -> topics.stream()
                        .anyMatch(topic -> entry.version().subject().startsWith(topic + "-")))
                .collect(Collectors.toCollection(ArrayDeque::new));
        Set<ListSchemas.Position> wanted = new HashSet<>();
        while (!open.isEmpty()) {
            ListSchemas.Entry next = open.remove();
            if (wanted.add(next.position())) {
                next.schema().references().stream()
                        .flatMap(each -> Stream.ofNullable(
                                byPosition.get(new ListSchemas.Position(each.subject(), each.version()))))
                        .forEach(open::add);
            }
        }
        List<ListSchemas.Entry> versions = stored.versions().stream()
                .filter(entry -> wanted.contains(entry.position()))
                .toList();
        return new DeletedSchemas(
                Optional.of(new RegistryContent(
                                stored.revision(), stored.lastId(), versions, Map.of(), 0, false, List.of()))
                        .filter(_ -> !versions.isEmpty()),
                deleted.stream()
                        .filter(entry -> !wanted.contains(entry.position()))
                        .count());
    }
}
