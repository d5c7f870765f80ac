package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Tls;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.http.HttpBootstrap;
import io.gokafka.broker.peer.DirectCall;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.time.Deadline;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Asks the brokers listed in {@code join-addr} whether they belong to a cluster.
 *
 * <p>Threading: not thread-safe; blocks for several seconds at most.
 */
final class JoinAddresses {
    private static final Duration ONE_TRY = Duration.ofSeconds(5);

    /**
     * The outcome for one address.
     *
     * @param targets where {@link JoinCluster} is worth trying; empty if the address is unresponsive
     * @param answer empty if the broker is down, is unresponsive, or runs a version that does not support the request
     * @param problem why there is no response
     */
    record Reply(HostPort address, List<HostPort> targets, Optional<DescribeFounding.Result> answer, String problem) {
        boolean isOfMember() {
            return answer.flatMap(DescribeFounding.Result::clusterId).isPresent();
        }
    }

    private final List<HostPort> addresses;
    private final PeerAnswers own;
    private final String transport;
    private final ClientTransport connections;
    private final Optional<Tls> tls;

    /** Addresses known to belong to the transport, which are not tried over HTTP again. */
    private final Set<HostPort> direct = ConcurrentHashMap.newKeySet();

    /**
     * Creates an instance for the configured addresses.
     *
     * @param addresses HTTP or transport addresses
     */
    JoinAddresses(
            List<HostPort> addresses,
            PeerAnswers own,
            String transport,
            ClientTransport connections,
            Optional<Tls> tls) {
        this.addresses = addresses.stream().distinct().toList();
        this.own = own;
        this.transport = transport;
        this.connections = connections;
        this.tls = tls;
    }

    /** Whether {@code join-addr} is empty, or lists only this broker's advertised addresses. */
    boolean nameNoOtherBroker() {
        return addresses.stream().allMatch(this::isOwn);
    }

    private boolean isOwn(HostPort address) {
        Map<String, HostPort> endpoints = own.describe().broker().endpoints();
        return address.equals(endpoints.get(transport)) || address.equals(endpoints.get(BrokerInfo.HTTP));
    }

    /**
     * Queries all addresses in parallel.
     *
     * @param afterMember how much longer to wait for the other addresses once a member has responded
     * @return the replies in address order; replies can only be missing if a member has responded
     */
    List<Reply> askAll(Duration afterMember) throws InterruptedException {
        LinkedBlockingQueue<Reply> arriving = new LinkedBlockingQueue<>();
        addresses.forEach(address -> Thread.ofVirtual().name("ask-" + address).start(() -> {
            try {
                arriving.add(ask(address));
            } catch (InterruptedException | RuntimeException e) {
                arriving.add(new Reply(address, List.of(), Optional.empty(), e.toString()));
            }
        }));
        List<Reply> replies = new ArrayList<>();
        while (replies.size() < addresses.size() && replies.stream().noneMatch(Reply::isOfMember)) {
            replies.add(arriving.take());
        }
        Deadline deadline = Deadline.in(afterMember);
        while (replies.size() < addresses.size()) {
            Reply reply = arriving.poll(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
            if (reply == null) {
                break;
            }
            replies.add(reply);
        }
        replies.sort(Comparator.comparingInt(reply -> addresses.indexOf(reply.address())));
        return replies;
    }

    /** Queries one address. */
    Reply ask(HostPort address) throws InterruptedException {
        if (isOwn(address)) { // its host name may not resolve yet
            return new Reply(address, List.of(), Optional.of(own.describe()), "");
        }
        List<HostPort> itself = List.of(address);
        try {
            return ask(
                    address,
                    direct.contains(address)
                            ? itself
                            : HttpBootstrap.ask(address, transport, tls).orElse(itself));
        } catch (ConnectException | SocketTimeoutException _) {
            // This may be the HTTP port of a busy or starting broker, where a join would fail permanently.
            Reply reply = ask(address, itself);
            return reply.answer().isPresent()
                    ? reply
                    : new Reply(address, List.of(), Optional.empty(), reply.problem());
        }
    }

    private Reply ask(HostPort address, List<HostPort> targets) throws InterruptedException {
        if (targets.size() != 1) { // only a member lists several brokers, and none can respond on its behalf
            return new Reply(address, targets, Optional.empty(), "it lists " + targets.size() + " brokers");
        }
        try {
            DescribeFounding.Result answer =
                    DirectCall.submit(connections, targets.getFirst(), new DescribeFounding(), ONE_TRY);
            if (targets.contains(address)) {
                direct.add(address);
            }
            return new Reply(address, targets, Optional.of(answer), "");
        } catch (RequestException e) {
            String problem = e.code() == ErrorCode.UNSUPPORTED
                    ? "it is running an older version"
                    : String.valueOf(e.getMessage());
            return new Reply(address, e.code() == ErrorCode.TIMEOUT ? List.of() : targets, Optional.empty(), problem);
        }
    }
}
