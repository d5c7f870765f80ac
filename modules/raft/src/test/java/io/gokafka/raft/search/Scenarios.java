package io.gokafka.raft.search;

import static io.gokafka.raft.search.Budget.ANY;
import static io.gokafka.raft.search.Event.CRASH;
import static io.gokafka.raft.search.Event.DELAY;
import static io.gokafka.raft.search.Event.ELECTION;
import static io.gokafka.raft.search.Event.HANDOVER;
import static io.gokafka.raft.search.Event.LOSS;
import static io.gokafka.raft.search.Event.LOST_DISK;
import static io.gokafka.raft.search.Event.LOST_LOG;
import static io.gokafka.raft.search.Event.READ;
import static io.gokafka.raft.search.Event.RECORD;
import static io.gokafka.raft.search.Event.REFUSAL;
import static io.gokafka.raft.search.Event.REPEAT;
import static io.gokafka.raft.search.Event.RETRY;
import static io.gokafka.raft.search.Event.STALL;
import static io.gokafka.raft.search.Event.VIEW;

import java.util.List;
import java.util.stream.Stream;

/** The scenarios of the search. {@code docs/development/protocol-search.md} has their counts of states. */
final class Scenarios {
    private Scenarios() {}

    /** For CI. Each scenario begins near the place where some rules matter. */
    static List<Scenario> small() {
        return List.of(
                Starts.blank("first-election")
                        .with(1, ELECTION, LOST_DISK)
                        .with(2, LOSS)
                        .upToTerm(2),
                Starts.lagging("election")
                        .with(1, ELECTION, REFUSAL)
                        .with(ANY, LOSS)
                        .upToTerm(2),
                Starts.led("rivals").with(2, ELECTION).with(1, DELAY, LOSS).upToTerm(2),
                Starts.led("repeats").with(1, ELECTION, REPEAT).with(2, LOSS).upToTerm(2),
                Starts.awaitingVote("late-vote").with(1, ELECTION).with(2, LOSS).upToTerm(3),
                Starts.splitVote("split-vote").with(1, CRASH, ELECTION, LOSS).upToTerm(3),
                Starts.named("named-twice").with(1, CRASH, LOSS).upToTerm(3),
                Starts.lagging("handover")
                        .with(1, HANDOVER, RECORD, RETRY, LOSS)
                        .upToTerm(2),
                Starts.led("commit").with(1, RECORD, STALL, CRASH, LOSS).upToTerm(2),
                Starts.led("read")
                        .after('a', Input.Plain.RECORD)
                        .with(1, READ, STALL, CRASH, LOSS)
                        .upToTerm(2),
                Starts.led("views").with(2, VIEW).with(1, ELECTION, RECORD).upToTerm(2),
                Starts.awaitingAck("late-ack").with(1, ELECTION, LOSS).upToTerm(2),
                Starts.deposedWithRecords("long-tail")
                        .withJoinedEntries()
                        .with(1, ELECTION)
                        .with(2, LOSS)
                        .upToTerm(3),
                Starts.forked("figure-8").with(1, ELECTION, RETRY).with(2, LOSS).upToTerm(3),
                Starts.begunWithoutC("second-beginning")
                        .with(1, ELECTION, LOST_DISK, LOSS)
                        .upToTerm(2),
                Starts.lagging("lost-disk")
                        .whereLostDiskLooksNew()
                        .with(1, LOST_DISK, ELECTION)
                        .with(2, LOSS)
                        .upToTerm(2),
                Starts.deposed("old-leader")
                        .with(1, LOST_DISK, RECORD, READ)
                        .with(2, LOSS)
                        .upToTerm(2),
                Starts.deposed("lost-log")
                        .with(1, LOST_LOG, RECORD, RETRY, LOSS)
                        .upToTerm(2),
                Starts.led("grow", 3, "a")
                        .withChangeTo("abc")
                        .with(1, STALL, LOSS)
                        .upToTerm(3),
                Starts.led("shrink")
                        .withChangeTo("a", "bc")
                        .with(1, ELECTION, LOSS)
                        .upToTerm(4),
                Starts.led("replace", 4, "abc")
                        .withChangeTo("abd", "bcd")
                        .with(2, LOSS)
                        .upToTerm(4),
                Starts.halfChanged("rival-changes")
                        .withChangeTo("abd")
                        .with(1, RETRY)
                        .with(2, LOSS)
                        .upToTerm(4),
                Starts.leftBehind("old-voters").with(1, ELECTION, LOSS).upToTerm(6),
                Starts.forgottenVote("forgotten-vote", false)
                        .with(1, RECORD)
                        .with(2, LOSS)
                        .upToTerm(2));
    }

    /** For the long run. */
    static List<Scenario> large() {
        return Stream.of(
                        Starts.led("any-order")
                                .with(1, ELECTION)
                                .with(ANY, DELAY)
                                .upToTerm(2),
                        Starts.blank("new-group")
                                .with(2, ELECTION)
                                .with(1, CRASH, DELAY, LOSS)
                                .upToTerm(2),
                        Starts.led("two-elections")
                                .with(2, ELECTION)
                                .with(1, RECORD)
                                .with(ANY, LOSS)
                                .upToTerm(3),
                        Starts.led("three-elections")
                                .withJoinedEntries()
                                .with(3, ELECTION, LOSS)
                                .upToTerm(4),
                        Starts.led("late-messages")
                                .with(2, ELECTION)
                                .with(1, DELAY, REPEAT)
                                .upToTerm(3),
                        Starts.led("crashes")
                                .with(2, CRASH, RECORD, LOSS)
                                .with(1, STALL)
                                .upToTerm(3),
                        Starts.led("any-lost-disk")
                                .with(1, ELECTION, RECORD, LOST_DISK)
                                .with(ANY, LOSS)
                                .upToTerm(2),
                        Starts.deposed("late-lost-disk")
                                .with(1, LOST_DISK, RECORD, DELAY, CRASH)
                                .with(2, LOSS)
                                .upToTerm(3),
                        Starts.led("any-handover")
                                .with(1, HANDOVER, RECORD, CRASH)
                                .with(ANY, LOSS)
                                .upToTerm(3),
                        Starts.led("four-voters", 4, "abcd")
                                .with(1, ELECTION, RECORD)
                                .with(ANY, LOSS)
                                .upToTerm(2),
                        Starts.led("add-voter", 4, "abc")
                                .withChangeTo("abcd")
                                .with(1, ELECTION, LOST_DISK)
                                .with(2, LOSS)
                                .upToTerm(3),
                        Starts.led("remove-voter", 4, "abcd")
                                .withChangeTo("abc", "bcd")
                                .with(1, ELECTION, DELAY, LOSS)
                                .upToTerm(3),
                        Starts.led("everything", 4, "abc")
                                .withChangeTo("bcd")
                                .with(1, RECORD, HANDOVER, CRASH, LOST_DISK, LOSS)
                                .upToTerm(5))
                .map(scenario -> scenario.upToStates(10_000_000))
                .toList();
    }

    static List<Scenario> all() {
        return Stream.concat(small().stream(), large().stream()).toList();
    }

    static List<Scenario> named(String name) {
        return all().stream().filter(scenario -> scenario.name().equals(name)).toList();
    }
}
