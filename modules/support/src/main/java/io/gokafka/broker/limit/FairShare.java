package io.gokafka.broker.limit;

import io.gokafka.broker.limit.Teams.Team;
import io.gokafka.broker.text.Printable;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Divides a limit among {@link Teams}. A team may grow as long as it holds at most 15 times what would remain free, so the largest team is
 * rejected first and a lone team gets 15/16 of the limit. Network switches divide their buffers by the same rule, known as "dynamic
 * thresholds".
 *
 * <p>A decision depends only on the ACLs and on current usage, so the shares survive restarts and leader changes. A cluster without ACLs
 * has a single team, which gets the whole limit.
 *
 * <p>Thread-safe, and never blocks. A check reserves nothing.
 */
public final class FairShare {
    /** Hands out the whole limit first come, first served, for state outside a broker. */
    public static final FairShare NONE = new FairShare(() -> Teams.NONE, _ -> false, false);

    private static final int HELD_PER_FREE = 15;

    /** The fraction of an elastic limit that the largest team cannot take from the other teams. */
    private static final int GUARANTEED_PART = 4;

    /** Clients can invent any number of teams without an ACL, so those teams must leave this fraction of a limit to the others. */
    private static final int ACL_ONLY_PART = 32;

    /** The fraction of a limit that a team may hold while the heap is short. */
    private static final int SHORT_HEAP_PART = 8;

    private final Supplier<Teams> teams;

    /** Tests whether the heap is short, given the units that a request adds. */
    private final LongPredicate isHeapShort;

    private final boolean isElastic;

    FairShare(Supplier<Teams> teams, LongPredicate isHeapShort, boolean isElastic) {
        this.teams = teams;
        this.isHeapShort = isHeapShort;
        this.isElastic = isElastic;
    }

    /**
     * The bare rule, for a caller that tracks its own holders. The last unit goes only to a holder that has none.
     *
     * @param used the total held, in the limit's unit
     * @param held what the requesting holder has
     * @param added what it requests, at least 1
     */
    public static boolean admits(long limit, long used, long held, long added) {
        long free = limit - used - added;
        return free >= 0 && Math.ceilDiv(held + added - 1, HELD_PER_FREE) <= free;
    }

    /**
     * The rule for a limit that usage can exceed, for example through replay or established clients. The other teams then still get a
     * quarter of the limit between them, whatever the largest team holds.
     */
    public FairShare elastic() {
        return new FairShare(teams, isHeapShort, true);
    }

    /** The rule for a limit on something that is not {@linkplain FairShares#countHeap counted towards the heap}. */
    public FairShare ignoringHeap() {
        return new FairShare(teams, _ -> false, isElastic);
    }

    /** The teams under the current ACLs. */
    public Teams teams() {
        return teams.get();
    }

    /**
     * Decides whether a name may take more. Computes the usage by team only near the limit, or while the heap is short.
     *
     * @param name a topic, a group, a transactional ID or a subject
     * @param added in the limit's unit. A change that adds nothing is always admitted
     * @return empty if there is room
     */
    public Optional<Shortage> check(String name, long added, long limit, Use use) {
        long used = use.total();
        if (added <= 0 || used + added <= limit / SHORT_HEAP_PART) {
            return Optional.empty();
        }
        Teams now = teams.get();
        if (!now.areSeveral() || added > limit) {
            return used + added <= limit
                    ? Optional.empty()
                    : Optional.of(new Shortage(Shortage.Cause.LIMIT, limit, used, used));
        }
        boolean isShort = isHeapShort.test(added);
        if (!isShort && admits(limit - limit / ACL_ONLY_PART, used, used, added)) {
            return Optional.empty();
        }
        Team team = now.of(name);
        Map<Team, Long> byTeam = use.byTeam(now);
        long held = byTeam.getOrDefault(team, 0L);
        long largest = byTeam.values().stream().reduce(0L, Math::max);
        long kept = team.hasAcl() ? 0 : limit / ACL_ONLY_PART;
        boolean fits = admits(limit - kept, used, held, added)
                || (isElastic && held < largest && admits(limit / GUARANTEED_PART - kept, used - largest, held, added));
        if (!fits) {
            return Optional.of(
                    new Shortage(added > limit ? Shortage.Cause.SIZE : Shortage.Cause.SHARE, limit, used, held));
        }
        return isShort && held + added > Math.ceilDiv(limit, SHORT_HEAP_PART)
                ? Optional.of(new Shortage(Shortage.Cause.HEAP, limit, used, held))
                : Optional.empty();
    }

    /** A sentence for operators that names the largest team; empty in a cluster with one team. */
    public Optional<String> describeLargest(Use use) {
        Teams now = teams.get();
        if (!now.areSeveral()) {
            return Optional.empty();
        }
        return use.byTeam(now).entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(largest -> "The largest team ("
                        + Printable.text(largest.getKey().name()) + ") accounts for "
                        + 100 * largest.getValue() / Math.max(1, use.total()) + "% of usage and is rejected first.");
    }
}
