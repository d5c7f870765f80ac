package io.gokafka.broker.feature.contract;

import io.gokafka.api.request.LinkSummary;
import java.util.List;

/**
 * The state of the links, for the status and for metrics. The links feature provides this.
 *
 * <p>Threading: safe for use by several threads.
 */
@FunctionalInterface
public interface LinksReport {
    /** Asks the leader of the metadata, and waits for about a second at most. Throws {@code RequestException} when there are links, and no answer. */
    List<LinkSummary> fetch() throws InterruptedException;
}
