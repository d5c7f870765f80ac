package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.text.Hosts;
import java.util.List;
import java.util.stream.Stream;

/**
 * Marks an offset that a restore has stored, until a reset or a consumer that has started there replaces it.
 *
 * @param readers the latest of the group's consumers that have started reading records at the offset, oldest first
 */
public record RestoreMark(List<Reader> readers) {
    /** The mark that a restore writes. */
    public static final RestoreMark UNREAD = new RestoreMark(List.of());

    /** One more reader replaces the oldest, which then has to start at the offset again before it can commit. */
    public static final int MAX_READERS = 32;

    /**
     * Identifies a client across its connections to different brokers. Hashes keep the mark small whatever the client calls itself.
     *
     * @param clientId the {@link String#hashCode} of its client ID
     * @param host the {@link String#hashCode} of its host
     */
    public record Reader(int clientId, int host) {
        /** The sender of a request. */
        public static Reader of(RequestContext client) {
            return new Reader(
                    client.clientId().hashCode(), Hosts.of(client.remote()).hashCode());
        }
    }

    public RestoreMark {
        readers = List.copyOf(readers);
    }

    /** This mark with one more reader. */
    public RestoreMark with(Reader reader) {
        Stream<Reader> kept = readers.stream().skip(Math.max(0, readers.size() + 1 - MAX_READERS));
        return new RestoreMark(Stream.concat(kept, Stream.of(reader)).toList());
    }

    /**
     * Whether this client's position can follow from the restored offset. In a transaction, a producer commits the position of a consumer that has
     * another client ID, so any reader on the same host counts.
     */
    public boolean admits(Reader committer, boolean isTransactional) {
        return isTransactional
                ? readers.stream().anyMatch(reader -> reader.host() == committer.host())
                : readers.contains(committer);
    }
}
