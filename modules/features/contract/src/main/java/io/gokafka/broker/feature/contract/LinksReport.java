package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.LinkSummary;
import java.util.List;

/** The state of cluster links, for status and metrics. Provided by the links feature. Thread-safe. */
@FunctionalInterface
public interface LinksReport {
    /** Asks the metadata leader, waiting about a second at most. Throws {@code RequestException} if there are links but no response. */
    List<LinkSummary> fetch() throws InterruptedException;
}
