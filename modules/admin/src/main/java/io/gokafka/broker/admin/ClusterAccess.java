package io.gokafka.broker.admin;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** A cluster as seen by one user. Thread-safe; the methods block and throw {@link RequestException}. */
public interface ClusterAccess {
    /** Sends a request to its destination. */
    <R extends Response> R ask(Request<R> request);

    /**
     * Sends a request with {@code validateOnly}. The result is empty only in a dry run that continues even though the user may not make the
     * change.
     */
    default <R extends Response> Optional<R> validate(Request<R> request) {
        return Optional.of(ask(request));
    }

    /** Looks up a topic, which must exist. */
    Metadata.Topic topic(String name);

    /** The size on disk of a partition's largest replica, in bytes; empty if unknown. */
    OptionalLong bytesOf(TopicPartition partition);

    /** The offset that a query finds. */
    default long offset(TopicPartition where, ListOffsets.Query query) {
        return ask(new ListOffsets(where.topic(), where.partition(), query)).offset();
    }

    /** The log start offset. */
    default long start(TopicPartition where) {
        return offset(where, new ListOffsets.Query.Earliest());
    }

    /** The high watermark. */
    default long end(TopicPartition where) {
        return offset(where, new ListOffsets.Query.Latest());
    }

    /** The high watermark, with the gaps that restores have left below it. */
    default ListOffsets.Result latest(TopicPartition where) {
        return ask(new ListOffsets(where.topic(), where.partition(), new ListOffsets.Query.Latest()));
    }

    /** All partitions of a topic, in order. */
    static List<TopicPartition> partitionsOf(Metadata.Topic topic) {
        return topic.partitions().stream()
                .map(each -> new TopicPartition(topic.name(), each.partition()))
                .toList();
    }

    /** Runs a blocking action for each item, 64 at a time, and returns the results in item order. */
    static <T, R> List<R> each(Collection<T> all, Function<T, R> action) {
        return all.stream().gather(Gatherers.mapConcurrent(64, action)).toList();
    }
}
