package io.gokafka.api.security;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;

/** The connections of one port that have not logged in, and the choice of the one to evict. Not safe for use by several threads. */
final class Strangers {
    private final SequencedSet<Admission> all = new LinkedHashSet<>(); // the oldest first
    private final Groups<String, Admission> byNetwork = new Groups<>();
    private final Groups<String, Admission> large = new Groups<>();
    private final Map<Admission, Long> beyondUsual = new HashMap<>();
    private long largeBytes;

    void add(Admission stranger) {
        all.add(stranger);
        byNetwork.add(stranger.network(), stranger);
    }

    /** Notes that a stranger has sent further bytes beyond what a usual login needs. */
    void addLarge(Admission stranger, long bytes) {
        if (all.contains(stranger)) {
            if (!beyondUsual.containsKey(stranger)) {
                large.add(stranger.network(), stranger);
            }
            beyondUsual.merge(stranger, bytes, Long::sum);
            largeBytes += bytes;
        }
    }

    void remove(Admission stranger) {
        all.remove(stranger);
        byNetwork.remove(stranger.network(), stranger);
        large.remove(stranger.network(), stranger);
        largeBytes -= Objects.requireNonNullElse(beyondUsual.remove(stranger), 0L);
    }

    int count() {
        return all.size();
    }

    long largeBytes() {
        return largeBytes;
    }

    /**
     * The oldest stranger of the most crowded stage of the most crowded network. A flood stops at one stage, and an honest client passes
     * that stage quickly. So the flood evicts its own connections, even when the honest client has the same address.
     */
    Admission toEvict() {
        Groups<Admission.Stage, Admission> byStage = new Groups<>();
        byNetwork.largest(byAge()).forEach(stranger -> byStage.add(stranger.stage(), stranger));
        return byStage.largest(byAge()).getFirst();
    }

    /** The same among the strangers that have sent much. */
    Admission largeToEvict() {
        return large.largest(byAge()).getFirst();
    }

    /** The strangers that were accepted at this time or earlier. */
    List<Admission> acceptedUntil(long nanos) {
        List<Admission> old = new ArrayList<>();
        for (Admission stranger : all) {
            if (stranger.acceptedNanos() - nanos > 0) {
                break;
            }
            old.add(stranger);
        }
        return old;
    }

    static Comparator<Admission> byAge() {
        return Comparator.comparingLong(Admission::number);
    }
}
