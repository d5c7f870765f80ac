package io.gokafka.broker.limit;

/**
 * Why a {@link FairShare} has no room. All values are in the limit's unit.
 *
 * @param used what all teams hold
 * @param held what the requesting team holds; equals {@code used} for {@link Cause#LIMIT}
 */
public record Shortage(Cause cause, long limit, long used, long held) {
    /** The rule that caused the rejection. */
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

    /** The usage summary for the rejected client, without a final period. Names no team. {@code unit} is in the plural. */
    public String describe(String unit) {
        String use = used + " of " + limit + " " + unit + " are in use";
        String own = use + ", of which this team holds " + held;
        return switch (cause) {
            case LIMIT -> use;
            case SIZE -> own;
            case SHARE -> own + ". The remainder is reserved for teams that use less";
            case HEAP ->
                own
                        + ". Total client state has reached half of the heap (GOKAFKA_HEAP), so each team is capped at an eighth of each limit";
        };
    }
}
