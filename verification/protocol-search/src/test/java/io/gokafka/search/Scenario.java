package io.gokafka.search;

import io.gokafka.api.BrokerId;
import java.util.ArrayList;
import java.util.List;

/** A group, the fixed events that the group begins with, and the bounds of the search from there. */
final class Scenario {
    private final Engine engine;
    private final String name;
    private final int replicas;
    private final List<BrokerId> voters;
    private final List<Opening> openings = new ArrayList<>();
    private List<String> targets = List.of();
    private long budget;
    private int lastTerm;
    private int mostStates = 100_000;
    private boolean lostDiskLooksNew;
    private boolean joinsEntries;

    /** A group of blank replicas. The replicas that are no voters are learners. */
    Scenario(Engine engine, String name, int replicas, String voters) {
        this.engine = engine;
        this.name = name;
        this.replicas = replicas;
        this.voters = Names.list(voters);
    }

    Scenario after(char replica, Input input, Opening.Fault... faults) {
        openings.add(new Opening(Names.number(replica), input, List.of(faults)));
        return this;
    }

    /** Each of the events happens up to {@code count} times. */
    Scenario with(int count, Event... events) {
        for (Event event : events) {
            budget = Budget.with(budget, event, count);
        }
        return this;
    }

    /** One change of voters, to any of these lists. */
    Scenario withChangeTo(String... lists) {
        targets = List.of(lists);
        return with(1, Event.CHANGE);
    }

    /** A run ends when a replica passes this term. */
    Scenario upToTerm(int term) {
        lastTerm = term;
        return this;
    }

    /** A broker with an empty disk does not know that the group has begun, as may happen to the metadata's group. */
    Scenario whereLostDiskLooksNew() {
        lostDiskLooksNew = true;
        return this;
    }

    /** A message carries all entries that the follower lacks. Otherwise each entry has a message of its own. */
    Scenario withJoinedEntries() {
        joinsEntries = true;
        return this;
    }

    /** The search gives up beyond this number, because a broken engine may exchange messages without end. */
    Scenario upToStates(int states) {
        mostStates = states;
        return this;
    }

    int mostStates() {
        return mostStates;
    }

    Engine engine() {
        return engine;
    }

    /** With the engine, as {@code builtin/figure-8}. */
    String name() {
        return engine + "/" + name;
    }

    int replicas() {
        return replicas;
    }

    List<BrokerId> voters() {
        return voters;
    }

    List<Opening> openings() {
        return openings;
    }

    List<String> targets() {
        return targets;
    }

    long budget() {
        return budget;
    }

    int lastTerm() {
        return lastTerm;
    }

    boolean lostDiskLooksNew() {
        return lostDiskLooksNew;
    }

    boolean joinsEntries() {
        return joinsEntries;
    }

    @Override
    public String toString() {
        return name() + ": " + replicas + " replicas, " + lastTerm + " terms, " + Budget.describe(budget);
    }
}
