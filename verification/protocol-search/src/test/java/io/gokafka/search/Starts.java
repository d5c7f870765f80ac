package io.gokafka.search;

import static io.gokafka.search.Input.Plain.ORGANIZE;

import java.util.function.Predicate;

/** The situations that scenarios begin in. Real replicas reach each situation from a new group. */
final class Starts {
    private static final Predicate<Packet> APPENDS = all(Payload.Kind.APPEND);
    private static final Predicate<Packet> VOTE_REQUESTS = all(Payload.Kind.VOTE_REQUEST);
    private static final Predicate<Packet> REQUESTS = VOTE_REQUESTS.or(all(Payload.Kind.PRE_VOTE_REQUEST));
    private static final Predicate<Packet> VOTES = all(Payload.Kind.VOTE);

    private final Engine engine;

    Starts(Engine engine) {
        this.engine = engine;
    }

    Scenario blank(String name) {
        return new Scenario(engine, name, 3, "abc");
    }

    /** Replica a leads term 1, and c is still blank. */
    Scenario begunWithoutC(String name) {
        return blank(name).after('a', ORGANIZE, lost(to("c")));
    }

    Scenario led(String name) {
        return led(name, 3, "abc");
    }

    /** Replica a leads term 1, and all voters have the term's first entry. */
    Scenario led(String name, int replicas, String voters) {
        return new Scenario(engine, name, replicas, voters).after('a', ORGANIZE);
    }

    /** Replica b lacks a committed record. */
    Scenario lagging(String name) {
        return led(name).after('a', Input.Plain.RECORD, lost(to("b")));
    }

    /** Replica b has committed an entry of term 2, and a still leads term 1. */
    Scenario deposed(String name) {
        return led(name).after('b', ORGANIZE, lost(to("a")));
    }

    /** As {@link #deposed}, and a has two records that no other replica has. */
    Scenario deposedWithRecords(String name) {
        return deposed(name)
                .after('a', Input.Plain.RECORD, lost(APPENDS))
                .after('a', Input.Plain.RECORD, lost(APPENDS));
    }

    /** Replicas a and b have different entries at index 2, and c has none (Raft, figure 8). */
    Scenario forked(String name) {
        return led(name).after('a', Input.Plain.RECORD, lost(APPENDS)).after('b', ORGANIZE, lost(to("a").or(APPENDS)));
    }

    /** Replica a organises term 2, and the vote of b is on its way. */
    Scenario awaitingVote(String name) {
        return led(name).after('a', ORGANIZE, lost(to("c")), delayed(VOTES));
    }

    /** Replica a leads term 2 by the vote of c. The request of b for the same vote is on its way. */
    Scenario splitVote(String name) {
        return led(name)
                .after('b', ORGANIZE, lost(to("a")), delayed(VOTE_REQUESTS))
                .after('a', ORGANIZE, lost(to("b").or(APPENDS)));
    }

    /** Replica c has named a as the leader of term 2. The request and the naming may reach a again. */
    Scenario named(String name) {
        // The library's driver lets the organiser win a tie, so a needs the longer log.
        Scenario start = engine == Engine.LIBRARY ? led(name).after('a', Input.Plain.RECORD, lost(to("c"))) : led(name);
        return start.after('c', ORGANIZE, repeated(to("a").and(VOTE_REQUESTS.or(all(Payload.Kind.ELECTED)))));
    }

    /** A crash has taken a record from a. The acknowledgement of b for that record is on its way. */
    Scenario awaitingAck(String name) {
        return led(name)
                .after('a', Input.Plain.STALL)
                .after('a', Input.Plain.RECORD, lost(to("c")), delayed(to("a")))
                .after('a', Input.Restart.CRASH, lost(REQUESTS));
    }

    /** Only a has the entry that removes d. Then b was elected, and has not committed its first entry. */
    Scenario halfChanged(String name) {
        return led(name, 4, "abcd")
                .after('a', new Input.Change("abc"), lost(APPENDS))
                .after('b', ORGANIZE, lost(to("a").or(APPENDS.and(to("c")))));
    }

    /** Replica a has missed three changes of voters, and c lacks a committed record. */
    Scenario leftBehind(String name) {
        return led(name, 4, "abc")
                .after('b', ORGANIZE, lost(to("a")))
                .after('b', new Input.Change("bd"), lost(to("a")))
                .after('b', Input.Plain.RECORD, lost(to("ac")));
    }

    /** Replica c has voted for b, has lost its disk, and has caught up with the old leader a. The request of b to e is on its way. */
    Scenario forgottenVote(String name, boolean isVoteRepeated) {
        return led(name, 5, "abcde")
                .after(
                        'b',
                        ORGANIZE,
                        lost(to("ad")),
                        delayed(to("e").and(VOTE_REQUESTS)),
                        repeated(VOTES.and(_ -> isVoteRepeated)))
                .after('c', Input.Restart.LOSE_DISK, lost(to("b")), delayed(to("b")));
    }

    private static Predicate<Packet> all(Payload.Kind kind) {
        return packet -> packet.kind() == kind;
    }

    private static Predicate<Packet> to(String replicas) {
        return packet -> Names.list(replicas).contains(Names.of(packet.to()));
    }

    private static Opening.Fault lost(Predicate<Packet> which) {
        return new Opening.Fault(Event.LOSS, which.and(packet -> !packet.isRestart()));
    }

    private static Opening.Fault delayed(Predicate<Packet> which) {
        return new Opening.Fault(Event.DELAY, which);
    }

    private static Opening.Fault repeated(Predicate<Packet> which) {
        return new Opening.Fault(Event.REPEAT, which);
    }
}
