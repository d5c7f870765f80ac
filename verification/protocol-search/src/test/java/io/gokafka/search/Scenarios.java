package io.gokafka.search;

import static io.gokafka.search.Budget.ANY;
import static io.gokafka.search.Event.CRASH;
import static io.gokafka.search.Event.DELAY;
import static io.gokafka.search.Event.ELECTION;
import static io.gokafka.search.Event.HANDOVER;
import static io.gokafka.search.Event.LOSS;
import static io.gokafka.search.Event.LOST_DISK;
import static io.gokafka.search.Event.LOST_LOG;
import static io.gokafka.search.Event.READ;
import static io.gokafka.search.Event.RECORD;
import static io.gokafka.search.Event.REFUSAL;
import static io.gokafka.search.Event.REPEAT;
import static io.gokafka.search.Event.RETRY;
import static io.gokafka.search.Event.STALL;
import static io.gokafka.search.Event.VIEW;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The scenarios of the search. {@code docs/development/protocol-search.md} has their counts of states. */
final class Scenarios {
    private Scenarios() {}

    /** For CI. Each scenario begins near the place where some rules matter. */
    static List<Scenario> small(Engine engine) {
        Starts starts = new Starts(engine);
        // The built-in engine elects by itself when it sees that the leader has restarted.
        int afterCrash = engine == Engine.LIBRARY ? 1 : 0;
        return List.of(
                starts.blank("first-election")
                        .with(1, ELECTION, LOST_DISK)
                        .with(2, LOSS)
                        .upToTerm(2),
                starts.lagging("election")
                        .with(1, ELECTION, REFUSAL)
                        .with(ANY, LOSS)
                        .upToTerm(2),
                starts.led("rivals").with(2, ELECTION).with(1, DELAY, LOSS).upToTerm(2),
                starts.led("repeats").with(1, ELECTION, REPEAT).with(2, LOSS).upToTerm(2),
                starts.awaitingVote("late-vote").with(1, ELECTION).with(2, LOSS).upToTerm(3),
                starts.splitVote("split-vote").with(1, CRASH, ELECTION, LOSS).upToTerm(3),
                starts.named("named-twice")
                        .with(1, CRASH, LOSS)
                        .with(afterCrash, ELECTION)
                        .upToTerm(3),
                starts.lagging("handover")
                        .with(1, HANDOVER, RECORD, RETRY, LOSS)
                        .upToTerm(2),
                starts.led("commit").with(1, RECORD, STALL, CRASH, LOSS).upToTerm(2),
                starts.led("read")
                        .after('a', Input.Plain.RECORD)
                        .with(1, READ, STALL, CRASH, LOSS)
                        .with(afterCrash, ELECTION)
                        .upToTerm(2),
                starts.led("views").with(2, VIEW).with(1, ELECTION, RECORD).upToTerm(2),
                starts.awaitingAck("late-ack").with(1, ELECTION, LOSS).upToTerm(2),
                starts.deposedWithRecords("long-tail")
                        .withJoinedEntries()
                        .with(1, ELECTION)
                        .with(2, LOSS)
                        .upToTerm(3),
                starts.forked("figure-8").with(1, ELECTION, RETRY).with(2, LOSS).upToTerm(3),
                starts.begunWithoutC("second-beginning")
                        .with(1, ELECTION, LOST_DISK, LOSS)
                        .upToTerm(2),
                starts.lagging("lost-disk")
                        .whereLostDiskLooksNew()
                        .with(1, LOST_DISK, ELECTION)
                        .with(2, LOSS)
                        .upToTerm(2),
                starts.deposed("old-leader")
                        .with(1, LOST_DISK, RECORD, READ)
                        .with(2, LOSS)
                        .upToTerm(2),
                starts.deposed("lost-log")
                        .with(1, LOST_LOG, RECORD, RETRY, LOSS)
                        .upToTerm(2),
                starts.led("grow", 3, "a")
                        .withChangeTo("abc")
                        .with(1, STALL, LOSS)
                        .upToTerm(3),
                starts.led("shrink")
                        .withChangeTo("a", "bc")
                        .with(1, ELECTION, LOSS)
                        .upToTerm(4),
                starts.led("replace", 4, "abc")
                        .withChangeTo("abd", "bcd")
                        .with(2, LOSS)
                        .upToTerm(4),
                starts.halfChanged("rival-changes")
                        .withChangeTo("abd")
                        .with(1, RETRY)
                        .with(2, LOSS)
                        .upToTerm(4),
                starts.leftBehind("old-voters").with(1, ELECTION, LOSS).upToTerm(6),
                starts.forgottenVote("forgotten-vote", false)
                        .with(1, RECORD)
                        .with(2, LOSS)
                        .upToTerm(2));
    }

    /** For the long run. */
    static List<Scenario> large(Engine engine) {
        Starts starts = new Starts(engine);
        return Stream.of(
                        starts.led("any-order")
                                .with(1, ELECTION)
                                .with(ANY, DELAY)
                                .upToTerm(2),
                        starts.blank("new-group")
                                .with(2, ELECTION)
                                .with(1, CRASH, DELAY, LOSS)
                                .upToTerm(2),
                        starts.led("two-elections")
                                .with(2, ELECTION)
                                .with(1, RECORD)
                                .with(ANY, LOSS)
                                .upToTerm(3),
                        starts.led("three-elections")
                                .withJoinedEntries()
                                .with(3, ELECTION, LOSS)
                                .upToTerm(4),
                        starts.led("late-messages")
                                .with(2, ELECTION)
                                .with(1, DELAY, REPEAT)
                                .upToTerm(3),
                        starts.led("crashes")
                                .with(2, CRASH, RECORD, LOSS)
                                .with(1, STALL)
                                .upToTerm(3),
                        starts.led("any-lost-disk")
                                .with(1, ELECTION, RECORD, LOST_DISK)
                                .with(ANY, LOSS)
                                .upToTerm(2),
                        starts.deposed("late-lost-disk")
                                .with(1, LOST_DISK, RECORD, DELAY, CRASH)
                                .with(2, LOSS)
                                .upToTerm(3),
                        starts.led("any-handover")
                                .with(1, HANDOVER, RECORD, CRASH)
                                .with(ANY, LOSS)
                                .upToTerm(3),
                        starts.led("four-voters", 4, "abcd")
                                .with(1, ELECTION, RECORD)
                                .with(ANY, LOSS)
                                .upToTerm(2),
                        starts.led("add-voter", 4, "abc")
                                .withChangeTo("abcd")
                                .with(1, ELECTION, LOST_DISK)
                                .with(2, LOSS)
                                .upToTerm(3),
                        starts.led("remove-voter", 4, "abcd")
                                .withChangeTo("abc", "bcd")
                                .with(1, ELECTION, DELAY, LOSS)
                                .upToTerm(3),
                        starts.led("everything", 4, "abc")
                                .withChangeTo("bcd")
                                .with(1, RECORD, HANDOVER, CRASH, LOST_DISK, LOSS)
                                .upToTerm(5))
                .map(scenario -> scenario.upToStates(10_000_000))
                .toList();
    }

    static List<Scenario> ofBothEngines(Function<Engine, List<Scenario>> scenarios) {
        return Stream.of(Engine.values()).map(scenarios).flatMap(List::stream).toList();
    }

    static List<Scenario> all() {
        return Stream.concat(ofBothEngines(Scenarios::small).stream(), ofBothEngines(Scenarios::large).stream())
                .toList();
    }

    /** A name without an engine means both engines. */
    static List<Scenario> named(String name) {
        return all().stream()
                .filter(scenario ->
                        scenario.name().equals(name) || scenario.name().endsWith("/" + name))
                .toList();
    }
}
