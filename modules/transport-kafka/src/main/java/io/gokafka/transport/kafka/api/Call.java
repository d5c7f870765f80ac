package io.gokafka.transport.kafka.api;

import io.gokafka.api.access.Rights;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.Session;
import io.gokafka.api.transport.TopicDirectory;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * The context of one client request.
 *
 * @param version the API version of the request
 * @param context identifies the caller
 * @param endpoint the listener that the client connected to
 * @param hangUp closes the connection after the response is sent, if run before the response completes. Used when another broker would
 *     serve the client better, but the client would stick to this one for as long as it responds
 * @param rights the client's permissions
 * @param login the connection's authentication state
 * @param cleanups the connection's cleanups
 * @param history the connection's request history
 * @param responder runs a long poll on the thread that will send its response, which has nothing else to do until then
 */
public record Call(
        short version,
        RequestContext context,
        Endpoint endpoint,
        Runnable hangUp,
        Rights rights,
        Login login,
        Cleanups cleanups,
        ClientHistory history,
        Executor responder) {
    /** Creates the first call on a connection. */
    public Call(
            short version,
            RequestContext context,
            String endpoint,
            Runnable hangUp,
            Rights rights,
            Login login,
            Cleanups cleanups) {
        this(
                version,
                context,
                new Endpoint(endpoint),
                hangUp,
                rights,
                login,
                cleanups,
                new ClientHistory(),
                Thread::startVirtualThread);
    }

    /** Creates a call with security disabled. */
    public Call(short version, RequestContext context, String endpoint, Runnable hangUp) {
        this(version, context, endpoint, hangUp, Rights.ALL, Login.as(Session.ANONYMOUS), new Cleanups());
    }

    /** Whether the client is allowed to know that a topic exists. */
    public boolean sees(String topic) {
        return rights.has(context, Right.topic(Operation.DESCRIBE, topic));
    }

    /**
     * Looks up a topic. A topic that the client may not see appears to exist, with every partition number. The request then reaches the
     * broker, which rejects it in the same way whether or not the topic exists.
     */
    public Optional<TopicDirectory.Topic> find(TopicDirectory topics, String name) {
        return sees(name) ? topics.find(name) : Optional.of(hidden(name));
    }

    /** Looks up a topic by ID, with the same masking. IDs cannot be guessed, so an unknown ID is reported as unknown, as in Kafka. */
    public Optional<TopicDirectory.Topic> find(TopicDirectory topics, UUID id) {
        return topics.find(id).map(topic -> sees(topic.name()) ? topic : hidden(topic.name()));
    }

    private static TopicDirectory.Topic hidden(String name) {
        return new TopicDirectory.Topic(name, new UUID(0, 0), Integer.MAX_VALUE);
    }

    /** Checks a cluster permission, for a request that is handled without calling the broker; empty if the client has the permission. */
    public Optional<Failure> check(Operation onCluster, ApiKeys api) {
        return rights.check(context, Right.cluster(onCluster), api.name);
    }
}
