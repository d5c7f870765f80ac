package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The metadata leader's connection to a link's source, and its health. Not thread-safe, except for {@link #problem} and {@link #close}. */
final class SourceConnection implements AutoCloseable {
    /** An operation that reads from the source. */
    interface Reading<T> {
        T from(Source source) throws InterruptedException;
    }

    private final Function<LinkSource, Source> sources;
    private @Nullable LinkSource openedFor;
    private @Nullable Source open;
    private boolean isClosed;
    private volatile String problem = "";

    SourceConnection(Function<LinkSource, Source> sources) {
        this.sources = sources;
    }

    /**
     * Reads from the source, after checking that it is still the same cluster.
     *
     * @throws SourceException if the source fails
     * @throws RequestException if another cluster responds, or if {@code reading} throws it
     */
    <T> T read(LinkSet link, Reading<T> reading) throws InterruptedException {
        Source source;
        try {
            source = source(link.source());
            LinkDecisions.checkSameCluster(link, source.topics().clusterId());
            problem = "";
        } catch (SourceException | RequestException e) {
            problem = LinkErrors.text(e);
            if (e instanceof RequestException) {
                disconnect(); // the connection has discovered the other cluster's brokers, and might stick to them
            }
            throw e;
        }
        return reading.from(source);
    }

    /** Why the last attempt did not reach the source, or empty if it did. */
    String problem() {
        return problem;
    }

    private synchronized Source source(LinkSource wanted) {
        if (isClosed) {
            throw new RequestException(ErrorCode.NOT_LEADER, "this broker no longer runs the link");
        }
        Source source = open;
        if (source == null || !wanted.equals(openedFor)) {
            disconnect();
            source = sources.apply(wanted);
            open = source;
            openedFor = wanted;
        }
        return source;
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        disconnect();
    }

    private synchronized void disconnect() {
        Source source = open;
        open = null;
        if (source != null) {
            source.close();
        }
    }
}
