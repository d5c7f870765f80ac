package io.gokafka.broker.feature.links.copy;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;

/**
 * Holds fetched records back until this cluster has what a reader needs for them. One gate serves one link on one broker.
 *
 * <p>Threading: safe for use by several threads.
 */
public interface RecordGate {
    /** Holds nothing back. */
    RecordGate OPEN = _ -> () -> {};

    /** What the records of one fetch wait for. */
    interface Pass {
        /** Blocks. Throws {@link RequestException} or {@link SourceException} when the records must be fetched again later. */
        void await() throws InterruptedException;
    }

    /** Says that a fetch from the source has just been answered. Does not block. */
    Pass fetched(Source source);
}
