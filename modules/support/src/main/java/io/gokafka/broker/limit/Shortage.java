package io.gokafka.broker.limit;

/**
 * Why a {@link FairShare} has no room. All figures are in the unit of the limit.
 *
 * @param used what all teams hold
 * @param held what the asking team holds; equals {@code used} for {@link Cause#LIMIT}
 */
public record Shortage(Cause cause, long limit, long used, long held) {
    /** The rule that refuses. */
    public enum Cause {
        /** The cluster has one team, or the request alone is above the limit. */
        LIMIT,
        /** The request is larger than the whole limit. */
        SIZE,
        /** The team has its share of the limit. */
        SHARE,
        /** All kinds of state together take too much of the heap. */
        HEAP
    }

    /** The figures for the refused client, without a full stop. Names no team. {@code unit} is in the plural. */
    public String describe(String unit) {
        String use = used + " of " + limit + " " + unit + " are in use";
        String own = use + ", and this team holds " + held;
        return switch (cause) {
            case LIMIT -> use;
            case SIZE -> own;
            case SHARE -> own + ". The last part of a limit is kept for teams that hold less";
            case HEAP ->
                own + ". All state of clients together reaches half of the heap (GOKAFKA_HEAP), so a team gets only"
                        + " an eighth of each limit";
        };
    }
}
