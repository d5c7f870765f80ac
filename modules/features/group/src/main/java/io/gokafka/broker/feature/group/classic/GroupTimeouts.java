package io.gokafka.broker.feature.group.classic;

import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/** Handles a classic group's timeouts. Confined to the state's thread. */
final class GroupTimeouts {

    private final LiveGroup group;
    private final Roster roster;
    private final ClassicClock times;

    GroupTimeouts(LiveGroup group) {
        this.group = group;
        this.roster = group.roster();
        this.times = group.rules().times();
    }

    /** When the next timeout may expire. This can be too early, because sessions are renewed, but never too late. */
    OptionalLong next() {
        LongStream.Builder moments = LongStream.builder();
        roster.pending().values().forEach(moments::add);
        roster.members().stream().filter(LiveMember::hasSessionEnd).forEach(m -> moments.add(m.sessionEnds()));
        switch (group.phase()) {
            case Phase.Empty e -> {}
            case Phase.Gathering g -> moments.add(g.until());
            case Phase.Preparing p -> moments.add(p.until());
            case Phase.Completing(long by) -> syncBy(by, moments);
            case Phase.Stable(long by) -> syncBy(by, moments);
        }
        return moments.build().reduce((a, b) -> a - b < 0 ? a : b);
    }

    private void syncBy(long by, LongStream.Builder moments) {
        if (!roster.owingSync().isEmpty()) {
            moments.add(by);
        }
    }

    /** Handles the timeouts that have expired. */
    void handle() {
        expireSessions();
        switch (group.phase()) {
            case Phase.Empty e -> {}
            case Phase.Gathering g when times.isPast(g.until()) -> group.endGathering(g);
            case Phase.Preparing p when times.isPast(p.until()) -> group.beginGeneration();
            case Phase.Completing(long by) when times.isPast(by) -> expireSyncs();
            case Phase.Stable(long by) when times.isPast(by) -> expireSyncs();
            default -> {}
        }
    }

    private void expireSessions() {
        roster.pending().values().removeIf(times::isPast);
        List<LiveMember> silent =
                roster.members().stream().filter(m -> m.isSilent(times)).toList();
        for (LiveMember member : silent) {
            group.rules().timeouts().removed(group.name(), member.id, "did not send a heartbeat");
            group.remove(member);
        }
        new MemberLiveness(group).afterRemoval(!silent.isEmpty(), "member sessions timed out");
    }

    /** Members that join but never request their assignment are not reading their partitions. */
    private void expireSyncs() {
        List<LiveMember> owing = roster.owingSync();
        if (owing.isEmpty()) {
            return;
        }
        for (LiveMember member : owing) {
            group.rules().timeouts().removed(group.name(), member.id, "did not request its assignment");
            group.remove(member);
        }
        group.rebalance("members did not request their assignments");
    }
}
