package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.broker.lifecycle.JoinAddresses.Reply;
import io.gokafka.common.request.DescribeFounding;
import io.gokafka.common.request.DescribeFounding.Founder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FoundingRulesTest {
    private static final HostPort ADDRESS = new HostPort("127.0.0.1", 1);
    private static final Founder A = broker("a");
    private static final Founder B = broker("b");
    private static final Founder C = broker("c");
    private static final List<Founder> ALL = List.of(A, B, C);

    @Test
    void onlyTheBrokerWithTheLowestNameProposes() {
        List<Reply> replies = List.of(free(C, ALL), free(A, ALL), free(B, ALL));

        assertEquals(Optional.empty(), FoundingRules.obstacle(A, replies));
        assertEquals(ALL, FoundingRules.founders(replies));
        assertObstacle("broker a is about to bootstrap", B, replies);
    }

    @Test
    void majorityOfEmptyBrokersFoundsNothingBesideASilentOne() {
        Reply silent = new Reply(ADDRESS, List.of(), Optional.empty(), "refused");
        List<Founder> two = List.of(A, B);

        assertObstacle("is not responding (refused)", A, List.of(free(A, two), free(B, two), silent));
    }

    @Test
    void brokerThatIsNotFreeBlocks() {
        assertObstacle(
                "broker c already belongs to a cluster",
                A,
                List.of(free(A, ALL), free(B, ALL), reply(C, Optional.empty(), ALL, List.of())));
    }

    /** Otherwise a would found with c, and b with c as well. */
    @Test
    void listsThatDifferFoundNothing() {
        List<Founder> own = List.of(A, C);

        assertObstacle("c lists [a, b, c] and this broker lists [a, c]", A, List.of(free(A, own), free(C, ALL)));
        assertObstacle("c has not yet reached", A, List.of(free(A, own), free(C, List.of())));
    }

    @Test
    void addressOfALoadBalancerMakesNoClusterOfOne() {
        assertObstacle("resolves only to this broker", A, List.of(free(A, List.of(A))));
    }

    @Test
    void brokersWithOneNameFoundNothing() {
        Founder twin = broker("a");
        List<Founder> twins = List.of(A, twin);

        assertObstacle("a unique --id", A, List.of(free(A, twins), free(twin, twins)));
    }

    @Test
    void brokerRecognisesItselfByItsDirectory() {
        List<Reply> replies = List.of(free(A, ALL), free(B, ALL), free(C, ALL));

        assertObstacle("this broker is not listed in join-addr", broker("a"), replies);
    }

    @Test
    void brokerThatWasNotFreeBetweenTwoRoundsBlocks() {
        Reply a = free(A, ALL);
        Reply b = free(B, ALL);

        assertTrue(FoundingRules.stayedFree(List.of(a, b), List.of(a, b)));
        assertFalse(FoundingRules.stayedFree(List.of(a, b), List.of(a, free(B, ALL))));
    }

    /** The founder's first disk may have voted. */
    @Test
    void founderWithANewDiskIsNoFounder() {
        Reply ofMember = reply(A, Optional.empty(), ALL, ALL);

        assertTrue(FoundingRules.namesAsFounder(B, ofMember));
        assertFalse(FoundingRules.namesAsFounder(broker("b"), ofMember));
    }

    private static void assertObstacle(String expected, Founder self, List<Reply> replies) {
        String obstacle = FoundingRules.obstacle(self, replies).orElse("none");
        assertTrue(obstacle.contains(expected), obstacle);
    }

    private static Founder broker(String name) {
        return new Founder(new BrokerId(name), UUID.randomUUID(), Map.of());
    }

    private static Reply free(Founder broker, List<Founder> listed) {
        return reply(broker, Optional.of(UUID.randomUUID()), listed, List.of());
    }

    private static Reply reply(Founder broker, Optional<UUID> token, List<Founder> listed, List<Founder> founders) {
        List<BrokerId> names = listed.stream().map(Founder::id).toList();
        Optional<String> cluster = token.isEmpty() ? Optional.of("cluster") : Optional.empty();
        return new Reply(
                ADDRESS,
                List.of(ADDRESS),
                Optional.of(new DescribeFounding.Result(
                        broker, cluster, token, names, founders, Optional.empty(), Optional.empty(), false)),
                "");
    }
}
