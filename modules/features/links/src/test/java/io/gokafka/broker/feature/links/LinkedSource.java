package io.gokafka.broker.feature.links;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.broker.lifecycle.WholeBrokers;
import io.gokafka.tck.consensus.FreePorts;
import io.gokafka.tck.source.InMemorySource;
import io.gokafka.tck.source.InMemorySourceProvider;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A source in memory that brokers can link to. */
final class LinkedSource implements AutoCloseable {
    static final String FAST_ROUNDS = "link-sync-interval=100ms";

    private final HostPort address = new HostPort("127.0.0.1", FreePorts.next());

    final InMemorySource source = new InMemorySource();
    final SourceContact contact = new SourceContact(
            List.of(address), Map.of(SourceSettings.PLUGIN, "memory", "sasl.password", "open-sesame"));

    LinkedSource() {
        InMemorySourceProvider.register(address, source);
    }

    /** Lets the source export the state of other brokers, as a gokafka does. */
    void exportFrom(WholeBrokers primary) {
        source.exportBy((kind, part) ->
                Optional.of(primary.retry(new ExportState(kind, part)).data()));
    }

    @Override
    public void close() {
        InMemorySourceProvider.unregister(address);
    }
}
