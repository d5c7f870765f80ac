package io.gokafka.broker.feature.schema.decision;

import io.gokafka.broker.feature.contract.RegistryContent;
import java.util.OptionalInt;

/**
 * Keeps this registry's new IDs away from those of a registry whose records are mirrored here. A mirrored record's ID then never gets
 * another meaning, even if its schema never arrives, and both registries can accept new schemas at the same time. Pure.
 */
public final class IdGap {
    /** More schemas than any registry gets between two imports. */
    public static final int DISTANCE = 50_000;

    private static final int JUMP = 2 * DISTANCE;

    /** The number of ID ranges that standbys of the same primary choose from. */
    private static final int PLACES = 100;

    private static final int PLACE_SIZE = 1_000;

    private IdGap() {}

    /** The ID after which this registry must continue; empty if its IDs are already far enough away. */
    public static OptionalInt lastId(RegistryContent there, int lastIdHere, String clusterId) {
        // The other registry's counter may have jumped too. Staying above it would make two linked registries leapfrog
        // forever.
        long highest = there.isComplete()
                ? there.versions().stream()
                        .mapToInt(entry -> entry.version().id())
                        .max()
                        .orElse(0)
                : there.lastId();
        return lastId(highest, there.lastId(), lastIdHere, clusterId);
    }

    /** The last ID after importing a single one, which is all that is known about the other registry. */
    static OptionalInt lastIdAfterImportOf(int id, int lastIdHere, String clusterId) {
        return lastId(id, id, lastIdHere, clusterId);
    }

    private static OptionalInt lastId(long highest, int lastIdThere, int lastIdHere, String clusterId) {
        if (lastIdHere >= highest + DISTANCE && Math.abs((long) lastIdHere - lastIdThere) >= DISTANCE) {
            return OptionalInt.empty();
        }
        long place = Math.max(highest, lastIdThere) / PLACE_SIZE + Math.floorMod(clusterId.hashCode(), PLACES);
        long next = place * PLACE_SIZE + JUMP;
        return next < Integer.MAX_VALUE - JUMP ? OptionalInt.of((int) next) : OptionalInt.empty();
    }
}
