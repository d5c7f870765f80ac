package io.gokafka.broker.metadata;

import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * What the cluster's metadata says of links and their topics. Immutable.
 *
 * @param links by their names, sorted
 * @param copies by the ids that the topics have here. A promoted topic keeps its entry until its link is deleted, even when the topic is
 *     deleted. So the link never copies that topic again
 * @param marks what the links have copied beside topics, by the link's id and the kind of state
 */
public record LinksImage(
        Map<String, LinkSet> links, Map<UUID, CopySet> copies, Map<UUID, Map<String, Set<String>>> marks) {
    /** Of a cluster without links. */
    public static final LinksImage EMPTY = new LinksImage(Map.of(), Map.of(), Map.of());

    /** What a link has copied of one kind of state. */
    public Set<String> marks(UUID link, String kind) {
        return marks.getOrDefault(link, Map.of()).getOrDefault(kind, Set.of());
    }

    /** A link by its name. */
    public Optional<LinkSet> link(String name) {
        return Optional.ofNullable(links.get(name));
    }

    /** A link by its id. */
    public Optional<LinkSet> link(UUID id) {
        return links.values().stream().filter(link -> link.id().equals(id)).findFirst();
    }

    /** The entry of a topic that a link has created; promoted or not. */
    public Optional<CopySet> copy(UUID topic) {
        return Optional.ofNullable(copies.get(topic));
    }

    /** Whether a topic is a copy whose promotion is not complete. */
    public boolean isReadOnly(UUID topic) {
        CopySet copy = copies.get(topic);
        return copy != null && copy.state() != CopyState.PROMOTED;
    }

    /** The topics of a link, promoted or not, sorted by name. */
    public List<CopySet> copiesOf(UUID link) {
        return copies.values().stream()
                .filter(copy -> copy.link().equals(link))
                .sorted(Comparator.comparing(CopySet::name))
                .toList();
    }
}
