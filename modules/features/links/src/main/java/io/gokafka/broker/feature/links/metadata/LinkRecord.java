package io.gokafka.broker.feature.links.metadata;

import io.gokafka.api.request.LinkScope;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** A metadata record of the links feature. */
public sealed interface LinkRecord extends ClusterRecord.OfFeature {
    @Override
    default MetadataPart.Kind writeTo(DataOutputStream out) throws IOException {
        return LinksCodec.write(this, out);
    }

    /**
     * Creates or replaces a link.
     *
     * @param id never reused
     * @param isPaused whether reading from the source is suspended
     * @param bytesPerSecond the limit for all brokers combined; 0 for unlimited
     */
    record LinkSet(UUID id, String name, LinkSource source, LinkScope scope, boolean isPaused, long bytesPerSecond)
            implements LinkRecord {}

    /**
     * Adds marks for what a link copied, and removes those for what it deleted.
     *
     * @param kind the kind of state that the marks refer to
     */
    record MarksChanged(UUID link, String kind, List<String> added, List<String> removed) implements LinkRecord {
        public MarksChanged {
            added = List.copyOf(added);
            removed = List.copyOf(removed);
        }
    }
}
