package io.gokafka.api.security;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/** The connections of one port that have not logged in, and the choice of the one to evict. Not safe for use by several threads. */
final class Strangers {
    private static final List<Admission.Stage> STAGES = List.of(Admission.Stage.values());

    private record Place(String network, Admission.Stage stage) {}

    private final SequencedMap<Admission, Place> all = new LinkedHashMap<>(); // the oldest first
    private final Groups<String, Admission> byNetwork = new Groups<>();
    private final Groups<Place, Admission> byPlace = new Groups<>();
    private final Groups<String, Admission> large = new Groups<>();
    private final Map<Admission, Long> beyondUsual = new HashMap<>();
    private long largeBytes;

    void add(Admission stranger) {
        byNetwork.add(stranger.network(), stranger);
        place(stranger);
    }

    /** Notes that a stranger has reached another stage. */
    void advanced(Admission stranger) {
        Place before = all.get(stranger);
        if (before != null) {
            byPlace.remove(before, stranger);
            place(stranger);
        }
    }

    private void place(Admission stranger) {
        Place place = new Place(stranger.network(), stranger.stage());
        all.put(stranger, place);
        byPlace.add(place, stranger);
    }

    /** Notes that a stranger has sent further bytes beyond what a usual login needs. */
    void addLarge(Admission stranger, long bytes) {
        if (all.containsKey(stranger)) {
            if (!beyondUsual.containsKey(stranger)) {
                large.add(stranger.network(), stranger);
            }
            beyondUsual.merge(stranger, bytes, Long::sum);
            largeBytes += bytes;
        }
    }

    void remove(Admission stranger) {
        Place place = all.remove(stranger);
        if (place == null) {
            return;
        }
        byPlace.remove(place, stranger);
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
     * The stranger that has stayed longest in the most crowded stage of the most crowded network. A flood stops at one stage, and an honest
     * client passes that stage quickly. So the flood evicts its own connections, even when the honest client has the same address.
     */
    Admission toEvict() {
        String network = byNetwork.largest(byAge()).getFirst().network();
        List<Place> places =
                STAGES.stream().map(stage -> new Place(network, stage)).toList();
        return byPlace.largestOf(places, byAge()).getFirst();
    }

    /** The same among the strangers that have sent much. */
    Admission largeToEvict() {
        return large.largest(byAge()).getFirst();
    }

    /** The strangers that were accepted at this time or earlier. */
    List<Admission> acceptedUntil(long nanos) {
        List<Admission> old = new ArrayList<>();
        for (Admission stranger : all.keySet()) {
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
