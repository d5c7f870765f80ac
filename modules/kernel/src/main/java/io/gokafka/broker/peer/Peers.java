package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.BrokerProof;
import io.gokafka.api.request.DescribeLogs;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Isolation;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Response;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.DescribeLeaders;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends requests to other brokers.
 *
 * <p>Threading: thread-safe; requests block.
 */
public final class Peers {
    /** The client ID of inter-broker requests, which identifies them until the cluster has a secret. */
    public static final String CLIENT_ID = "__broker";

    private static final Duration ONE_TRY = Duration.ofSeconds(5);
    private static final Duration LEADERS_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration LEADER_CHECK = Duration.ofMillis(50);

    /** It may be only the replication port that is blocked, so a request is still attempted briefly. */
    private static final Duration OVER_BROKEN_LINK = Duration.ofMillis(500);

    private final String transport;
    private final ClientTransport connections;
    private final Supplier<ClusterImage> image;
    private final Predicate<BrokerId> isBehindBrokenLink;

    /**
     * Creates the client.
     *
     * @param transport the transport whose endpoints are used
     * @param connections the client side of that transport
     * @param image supplies the broker addresses
     */
    public Peers(String transport, ClientTransport connections, Supplier<ClusterImage> image) {
        this(transport, connections, image, _ -> false);
    }

    /** Creates a client that knows which network links are broken. Requests over those links time out early. */
    public Peers(
            String transport,
            ClientTransport connections,
            Supplier<ClusterImage> image,
            Predicate<BrokerId> isBehindBrokenLink) {
        this.isBehindBrokenLink = isBehindBrokenLink;
        this.transport = transport;
        this.connections = connections;
        this.image = image;
    }

    /** The name of the inter-broker transport. */
    public String transport() {
        return transport;
    }

    /**
     * Sends a request to a member and waits for its response.
     *
     * @throws RequestException the member's error, {@code UNAVAILABLE} if it is unreachable, or {@code TIMEOUT}
     */
    public <R extends Response> R ask(BrokerId broker, Request<R> request, Duration timeout)
            throws InterruptedException {
        boolean isCutShort = isBehindBrokenLink.test(broker) && timeout.compareTo(OVER_BROKEN_LINK) > 0;
        return send(broker, request).await(isCutShort ? OVER_BROKEN_LINK : timeout);
    }

    /**
     * Sends a request to a leader, and stops waiting as soon as it loses leadership, because a hung or partitioned broker does not close
     * its connections.
     *
     * @throws RequestException as for {@link #ask}; also {@code TIMEOUT} if the wait was abandoned, since the outcome is then unknown too
     */
    public <R extends Response> R askWhile(BooleanSupplier leads, BrokerId broker, Request<R> request, Duration timeout)
            throws InterruptedException {
        Sent<R> sent = send(broker, request);
        for (Duration left = timeout; left.isPositive(); left = left.minus(LEADER_CHECK)) {
            Optional<R> answer = sent.poll(left.compareTo(LEADER_CHECK) < 0 ? left : LEADER_CHECK);
            if (answer.isPresent()) {
                return answer.get();
            }
            if (!leads.getAsBoolean()) {
                throw sent.giveUp("before the leader changed");
            }
            if (isBehindBrokenLink.test(broker) && timeout.minus(left).compareTo(OVER_BROKEN_LINK) >= 0) {
                throw sent.giveUp("over a broken link");
            }
        }
        throw sent.giveUp("within " + timeout.toMillis() + " ms");
    }

    private <R extends Response> Sent<R> send(BrokerId broker, Request<R> request) {
        BrokerProof proof =
                image.get().secret().map(secret -> secret.proofFor(broker)).orElse(BrokerProof.NONE);
        RequestContext context = new RequestContext(CLIENT_ID, "broker", proof);
        Optional<HostPort> address = image.get()
                .broker(broker)
                .flatMap(b -> Optional.ofNullable(b.endpoints().get(transport)));
        if (address.isEmpty()) {
            throw new RequestException(
                    ErrorCode.UNAVAILABLE, "broker '" + broker + "' has no known " + transport + " address");
        }
        return new Sent<>(address.get(), connections.broker(address.get()).submit(request, context));
    }

    /** See {@link PartitionLeaders#ask}. */
    public Map<PartitionKey, DescribeLeaders.Leader> askLeaders(
            Collection<PartitionKey> partitions, BrokerId replica, boolean confirmed) throws InterruptedException {
        Map<PartitionKey, DescribeLeaders.Leader> answers = new ConcurrentHashMap<>();
        Map<PartitionKey, ClusterImage.Leader> leaders = image.get().leaders();
        Map<BrokerId, List<DescribeLeaders.Partition>> byLeader = new TreeMap<>();
        for (PartitionKey key : partitions) {
            Optional.ofNullable(leaders.get(key))
                    .ifPresent(leader -> byLeader.computeIfAbsent(leader.broker(), _ -> new ArrayList<>())
                            .add(new DescribeLeaders.Partition(key.topic(), key.partition())));
        }
        List<Thread> asking = new ArrayList<>();
        byLeader.forEach((leader, led) -> asking.add(Thread.startVirtualThread(
                () -> askLeader(leader, new DescribeLeaders(led, replica, confirmed), answers))));
        for (Thread thread : asking) {
            thread.join();
        }
        return answers;
    }

    private void askLeader(
            BrokerId leader, DescribeLeaders question, Map<PartitionKey, DescribeLeaders.Leader> answers) {
        try {
            ask(leader, question, LEADERS_TIMEOUT)
                    .leaders()
                    .forEach(answer -> answers.put(key(answer.partition()), answer));
        } catch (RequestException e) {
            // Its partitions stay unconfirmed, and the caller asks again.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private static PartitionKey key(DescribeLeaders.Partition partition) {
        return new PartitionKey(partition.topicId(), partition.partition());
    }

    /** A member's disk usage and log sizes. */
    public DescribeLogs.Result logsOf(BrokerId broker) throws InterruptedException {
        return ask(broker, new DescribeLogs(Optional.empty()), ONE_TRY);
    }

    /** A member's view of all topics. */
    public Metadata.Result topicsOf(BrokerId broker) throws InterruptedException {
        return ask(broker, new Metadata(List.of(), true, false), ONE_TRY);
    }

    /** A member's view of some topics. */
    public Metadata.Result topicsOf(BrokerId broker, List<UUID> topics) throws InterruptedException {
        return ask(broker, new Metadata(List.of(), false, false, topics), ONE_TRY);
    }

    /**
     * Asks a member to prove that it leads a partition in a term, and that the term's first entry, which lists the voters, is committed.
     * Only such a leader returns the log end offset.
     *
     * @throws RequestException if the member does not prove it
     */
    public void confirmLeads(BrokerId broker, TopicPartition partition, long term) throws InterruptedException {
        var _ = ask(
                broker,
                new ListOffsets(
                        partition.topic(),
                        partition.partition(),
                        new ListOffsets.Query.Latest(),
                        term,
                        Isolation.READ_UNCOMMITTED),
                ONE_TRY);
    }

    /**
     * Whether a request comes from another broker, judging by its proof of the cluster secret. Falls back to the client ID while the
     * cluster has no secret yet, or this broker has not learned it.
     */
    boolean isBroker(RequestContext context, BrokerId self) {
        return image.get().secret().isPresent()
                ? isProven(context, self)
                : context.clientId().equals(CLIENT_ID);
    }

    /** Whether a request carries another broker's proof of the cluster secret, which no client can have. */
    boolean isProven(RequestContext context, BrokerId self) {
        return image.get()
                .secret()
                .filter(secret -> secret.proofFor(self).equals(context.proof()))
                .isPresent();
    }

    /** An in-flight request. */
    private record Sent<R>(HostPort address, CompletableFuture<R> answer) {
        R await(Duration timeout) throws InterruptedException {
            return poll(timeout).orElseThrow(() -> giveUp("within " + timeout.toMillis() + " ms"));
        }

        Optional<R> poll(Duration timeout) throws InterruptedException {
            try {
                return Optional.of(answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
            } catch (ExecutionException e) {
                if (e.getCause() instanceof RequestException refused) {
                    // An inter-broker authentication failure is transient, and not the client's fault.
                    throw refused.code() == ErrorCode.UNAUTHENTICATED || refused.code() == ErrorCode.SESSION_ENDED
                            ? new RequestException(
                                    ErrorCode.UNAVAILABLE, refused.failure().message())
                            : refused;
                }
                throw new RequestException(ErrorCode.INTERNAL, "request to " + address + " failed: " + e.getCause());
            } catch (TimeoutException e) {
                return Optional.empty();
            }
        }

        RequestException giveUp(String when) {
            answer.cancel(true);
            return new RequestException(ErrorCode.TIMEOUT, address + " did not respond " + when);
        }
    }
}
