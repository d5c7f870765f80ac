package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.lifecycle.JoinAddresses.Reply;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Decides when empty brokers with the same {@code join-addr} list may bootstrap a cluster. Pure.
 *
 * <p>Every listed broker must be free at the same moment. A majority is not enough, because an unresponsive broker may be the last one with
 * an existing cluster's data. Only the broker with the lowest ID proposes the cluster, and all must list the same brokers so that they
 * agree on which one that is.
 */
final class FoundingRules {
    private FoundingRules() {}

    /** Whether one of the replies came from the broker itself. */
    static boolean isListed(Founder self, List<Reply> replies) {
        return answers(replies).anyMatch(answer -> answer.broker().directory().equals(self.directory()));
    }

    /** The sorted IDs of the brokers that responded. */
    static List<BrokerId> listed(List<Reply> replies) {
        return founders(replies).stream().map(Founder::id).toList();
    }

    /** The brokers that responded, sorted by ID. */
    static List<Founder> founders(List<Reply> replies) {
        return answers(replies)
                .map(DescribeFounding.Result::broker)
                .sorted(Comparator.comparing(Founder::id))
                .toList();
    }

    /** Explains to the operator why a broker must not propose a cluster; empty if it may. */
    static Optional<String> obstacle(Founder self, List<Reply> replies) {
        for (Reply reply : replies) {
            if (reply.answer().isEmpty()) {
                return Optional.of("creating a cluster requires every broker in join-addr, but " + reply.address()
                        + " is not responding (" + reply.problem() + ")");
            }
        }
        List<BrokerId> listed = listed(replies);
        if (Set.copyOf(listed).size() < listed.size()) {
            return Optional.of("join-addr resolves to brokers " + listed
                    + ": give each broker a unique --id, and list only one address per broker");
        }
        if (!isListed(self, replies)) {
            return Optional.of(
                    "brokers " + listed + " have not formed a cluster yet, and this broker is not listed in join-addr");
        }
        if (listed.size() == 1) { // a load balancer may have routed each broker to itself
            return Optional.of("join-addr resolves only to this broker: list the address of every broker, or omit"
                    + " join-addr for a single-broker cluster");
        }
        return answers(replies)
                .flatMap(answer -> objection(answer, listed).stream())
                .findFirst()
                .or(() -> listed.getFirst().equals(self.id())
                        ? Optional.empty()
                        : Optional.of("broker " + listed.getFirst() + " is about to bootstrap the cluster"));
    }

    private static Optional<String> objection(DescribeFounding.Result answer, List<BrokerId> listed) {
        BrokerId broker = answer.broker().id();
        if (answer.freeToken().isEmpty()) {
            return Optional.of("broker " + broker + " already belongs to a cluster or is joining one");
        }
        if (answer.listed().isEmpty()) {
            return Optional.of("broker " + broker + " has not yet reached every broker in its own join-addr");
        }
        return answer.listed().equals(listed)
                ? Optional.empty()
                : Optional.of("creating a cluster requires the same join-addr on all brokers, but " + broker + " lists "
                        + answer.listed() + " and this broker lists " + listed);
    }

    /**
     * Whether all brokers were free at a single moment, between two rounds of requests. One round is not enough, because its responses are
     * from different moments.
     */
    static boolean stayedFree(List<Reply> before, List<Reply> after) {
        List<UUID> tokens = tokens(before);
        return tokens.size() == before.size() && tokens.equals(tokens(after));
    }

    /** Whether the responding broker bootstrapped a cluster together with this exact data directory. */
    static boolean namesAsFounder(Founder self, Reply reply) {
        return reply.answer().stream()
                .flatMap(answer -> answer.founders().stream())
                .anyMatch(founder ->
                        founder.id().equals(self.id()) && founder.directory().equals(self.directory()));
    }

    private static List<UUID> tokens(List<Reply> replies) {
        return answers(replies).flatMap(answer -> answer.freeToken().stream()).toList();
    }

    private static Stream<DescribeFounding.Result> answers(List<Reply> replies) {
        return replies.stream().flatMap(reply -> reply.answer().stream());
    }
}
