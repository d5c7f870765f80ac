package io.gokafka.broker.feature.links.mirror;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;

/**
 * Holds back fetched records until this cluster has what consumers need to read them. There is one gate per link and broker. Thread-safe.
 */
public interface RecordGate {
    /** Holds nothing back. */
    RecordGate OPEN = _ -> () -> {};

    /** What the records of one fetch wait for. */
    interface Pass {
        /** Blocks. Throws {@link RequestException} or {@link SourceException} if the records must be fetched again later. */
        void await() throws InterruptedException;
    }

    /** Call when the source has just responded to a fetch. Does not block. */
    Pass fetched(Source source);
}
