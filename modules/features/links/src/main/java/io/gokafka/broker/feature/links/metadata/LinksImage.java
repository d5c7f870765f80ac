package io.gokafka.broker.feature.links.metadata;

import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.metadata.ClusterImage;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * The links in the cluster metadata. Their topics are in {@link ClusterImage#copies}. Immutable.
 *
 * @param links sorted by name
 * @param marks what the links have copied apart from topics, by link ID and kind of state
 */
public record LinksImage(Map<String, LinkSet> links, Map<UUID, Map<String, Set<String>>> marks) {
    /** The state of a cluster without links. */
    public static final LinksImage EMPTY = new LinksImage(Map.of(), Map.of());

    /** The links in a cluster image. Cheap. */
    public static LinksImage of(ClusterImage image) {
        return image.part(LinksImage.class).orElse(EMPTY);
    }

    /** What a link has copied of one kind of state. */
    public Set<String> marks(UUID link, String kind) {
        return marks.getOrDefault(link, Map.of()).getOrDefault(kind, Set.of());
    }

    /** Looks up a link by name. */
    public Optional<LinkSet> link(String name) {
        return Optional.ofNullable(links.get(name));
    }

    /** Looks up a link by ID. */
    public Optional<LinkSet> link(UUID id) {
        return links.values().stream().filter(link -> link.id().equals(id)).findFirst();
    }
}
