package io.gokafka.search;

import static io.gokafka.search.Event.ELECTION;
import static io.gokafka.search.Event.LOSS;
import static io.gokafka.search.Event.RECORD;
import static io.gokafka.search.Event.REFUSAL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The small scenarios of the search, and the search's own parts. */
class SearchTest {
    private static final Starts BUILTIN = new Starts(Engine.BUILTIN);

    @Test
    @Tag("ci")
    void jgroupsRaftKeepsTheInvariants() {
        searchSmallScenarios(Engine.LIBRARY);
    }

    @Test
    @Tag("ci")
    void builtinKeepsTheInvariants() {
        searchSmallScenarios(Engine.BUILTIN);
    }

    private static void searchSmallScenarios(Engine engine) {
        List<String> gaps = new ArrayList<>();
        for (Scenario scenario : Scenarios.small(engine)) {
            Search.Result result = Search.of(scenario);
            assertTrue(
                    result.violation().isEmpty(),
                    () -> scenario + "\n" + result.violation().orElseThrow());
            result.gap().ifPresent(gap -> gaps.add(scenario.name() + ": " + gap));
        }
        assertEquals(List.of(), gaps);
    }

    /** The recount of five voters needs a transport that repeats no response: {@code docs/development/protocol.md#blank-replicas}. */
    @Test
    void aForgottenVoteThatTheNetworkRepeatsGivesAShortestTrace() {
        Scenario scenario =
                BUILTIN.forgottenVote("repeated", true).with(1, RECORD, LOSS).upToTerm(2);
        String trace = Search.of(scenario).violation().orElseThrow();
        assertTrue(trace.contains("  1. arrives late: b -> e asks for a VOTE for term 2\n"), trace);
        assertTrue(trace.contains("VIOLATION after 6 steps: b leads term 2"), trace);
    }

    @Test
    void aSearchThatProvesTooLittleSaysSo() {
        assertEquals("no run has committed an entry", gapOf(BUILTIN.led("idle")));
        assertEquals(
                "no run has had the event 'refusal'",
                gapOf(BUILTIN.led("unused").with(1, RECORD, REFUSAL)));
        assertEquals(
                "the search has stopped after 2 states",
                gapOf(BUILTIN.led("cut").with(1, RECORD).upToStates(2)));
    }

    private static String gapOf(Scenario scenario) {
        return Search.of(scenario.upToTerm(1)).gap().orElseThrow();
    }

    @Test
    void aStateIsVisitedAgainOnlyWithMoreOfSomeEventLeft() {
        long twoLosses = Budget.with(0, LOSS, 2);
        Visited visited = new Visited();
        for (int state = 0; state < 10_000; state++) {
            assertTrue(visited.add(Fingerprint.mix(0, state), twoLosses));
        }
        for (int state = 0; state < 10_000; state++) {
            assertFalse(visited.add(Fingerprint.mix(0, state), Budget.spend(twoLosses, LOSS)));
            assertTrue(visited.add(Fingerprint.mix(0, state), Budget.with(0, ELECTION, 1)));
        }
    }
}
