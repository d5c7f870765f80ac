package io.gokafka.broker.feature.links.metadata;

import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.MetadataPart;
import java.util.Optional;
import java.util.UUID;

/** Link state in the cluster metadata. A link owns its mirror topics. */
public final class LinksPart implements MetadataPart {
    @Override
    public Optional<State> newState() {
        return Optional.of(new LinksState());
    }

    @Override
    public boolean hasOwner(ClusterImage image, UUID id) {
        return LinksImage.of(image).link(id).isPresent();
    }
}
