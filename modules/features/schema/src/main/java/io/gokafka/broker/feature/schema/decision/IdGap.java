package io.gokafka.broker.feature.schema.decision;

import io.gokafka.broker.feature.contract.RegistryContent;
import java.util.OptionalInt;

/**
 * Keeps this registry's new ids away from those of a registry whose records are copied here. So no copied record's id gets another meaning,
 * even if its schema never arrives, and both registries can take new schemas at once. Pure.
 */
public final class IdGap {
    /** No registry gets so many schemas between two imports. */
    public static final int DISTANCE = 50_000;

    private static final int JUMP = 2 * DISTANCE;

    /** Two standbys of one primary choose among so many places. */
    private static final int PLACES = 100;

    private static final int PLACE_SIZE = 1_000;

    private IdGap() {}

    /** The id after which this registry has to go on; empty when its ids are far enough. */
    public static OptionalInt lastId(RegistryContent there, int lastIdHere, String clusterId) {
        // The other registry's counter may have jumped too. To stay above that counter would make two linked registries
        // climb for ever.
        long highest = there.isComplete()
                ? there.versions().stream()
                        .mapToInt(entry -> entry.version().id())
                        .max()
                        .orElse(0)
                : there.lastId();
        return lastId(highest, there.lastId(), lastIdHere, clusterId);
    }

    /** The same for one imported id, which is all that is known of the other registry. */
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
