package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs a request on a partition's leader, either locally or by forwarding it. While no leader is known, it waits and retries.
 *
 * <p>Threading: thread-safe; calls block.
 */
public final class PartitionLeader {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final Duration ONE_TRY = Duration.ofSeconds(10);
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** This broker's view of partition leadership. */
    public interface Leaders {
        /** The leader of a partition, if known. */
        Optional<BrokerId> leader(String topic, int partition);
    }

    /**
     * The operation to run on the leader.
     *
     * @param <R> the response type
     */
    public interface Action<R> {
        /** Runs the operation on this broker. */
        R run() throws InterruptedException;
    }

    private final BrokerId self;
    private final Peers peers;
    private final Leaders leaders;

    /** Creates the router for the broker {@code self}. */
    public PartitionLeader(BrokerId self, Peers peers, Leaders leaders) {
        this.self = self;
        this.peers = peers;
        this.leaders = leaders;
    }

    /**
     * Runs a request on the partition's leader.
     *
     * @param topic the topic
     * @param partition the partition
     * @param request the request to forward if another broker is the leader
     * @param here runs the same operation locally
     * @param context identifies the caller; a request from another broker is never forwarded again
     * @throws RequestException if the request was rejected, or no leader was found in time
     */
    public <R extends Response> R apply(
            String topic, int partition, Request<R> request, Action<R> here, RequestContext context)
            throws InterruptedException {
        boolean passOn = !peers.isBroker(context, self);
        Deadline deadline = Deadline.in(TIMEOUT);
        while (true) {
            try {
                Optional<BrokerId> leader = leaders.leader(topic, partition);
                if (leader.filter(self::equals).isPresent()) {
                    return here.run();
                }
                if (leader.isPresent() && passOn) {
                    return peers.ask(leader.get(), request, ONE_TRY);
                }
                throw new RequestException(
                        ErrorCode.NO_LEADER, "this broker is not the leader of partition " + topic + "-" + partition);
            } catch (RequestException e) {
                if (!passOn || !isWorthAnotherTry(e) || deadline.passed()) {
                    throw e;
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Sends a request to a specific broker, whether or not it is the leader. */
    public <R extends Response> R ask(BrokerId broker, Request<R> request) throws InterruptedException {
        return peers.ask(broker, request, ONE_TRY);
    }

    private static boolean isWorthAnotherTry(RequestException e) {
        return switch (e.code()) {
            case NO_LEADER, NOT_LEADER, UNAVAILABLE -> true;
            default -> false;
        };
    }
}
