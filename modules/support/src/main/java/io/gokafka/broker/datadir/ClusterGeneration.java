package io.gokafka.broker.datadir;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of the cluster ID that brokers use among themselves. Each recovery gives the cluster a new ID, {@code ID~COUNT-TOKEN}, so
 * brokers of every version treat the lost brokers as a different cluster. Clients see only {@code ID}, which never changes.
 *
 * @param publicId the ID that the cluster was founded with
 * @param recoveries the number of times that the cluster has been recovered
 */
public record ClusterGeneration(String publicId, int recoveries) {
    private static final Pattern RECOVERED = Pattern.compile("(.+)~([0-9]{1,6})-[0-9a-f]+");
    private static final Pattern FORKED = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-3[0-9a-f-]{21}");

    /** Parses a full cluster ID. */
    public static ClusterGeneration of(String clusterId) {
        Matcher matcher = RECOVERED.matcher(clusterId);
        return matcher.matches()
                ? new ClusterGeneration(matcher.group(1), Integer.parseInt(matcher.group(2)))
                : new ClusterGeneration(clusterId, 0);
    }

    /**
     * The full cluster ID after the next recovery.
     *
     * @param token hexadecimal digits that distinguish two recoveries of the same cluster
     */
    public String nextId(String token) {
        return publicId + "~" + (recoveries + 1) + "-" + token;
    }

    /** Whether the cluster was ever recovered. */
    public boolean isRecovered() {
        return recoveries > 0;
    }

    /** Whether one of two full cluster IDs has replaced the other through a recovery. */
    public static boolean isRecoveryBetween(String clusterId, String otherId) {
        return of(clusterId).replaces(of(otherId)) || of(otherId).replaces(of(clusterId));
    }

    /** Whether this is the same cluster as the other one, after more recoveries. */
    public boolean replaces(ClusterGeneration other) {
        return publicId.equals(other.publicId) && recoveries > other.recoveries;
    }

    /** Whether this cluster was derived from another by a recovery or a fork. */
    public boolean isDerived() {
        return isRecovered() || isFork();
    }

    /** Whether {@code gokafka storage fork} created this cluster. Only a fork has a version 3 UUID. */
    public boolean isFork() {
        return FORKED.matcher(publicId).matches();
    }

    /**
     * The full cluster ID that all copies get in a fork with this name. The recovery count is kept, because stored numbers depend on it.
     */
    public static String forkOf(String clusterId, String name) {
        return hash(clusterId + " " + name)
                + clusterId.substring(of(clusterId).publicId.length());
    }

    /** The ID that the copy of a data directory has in a fork. */
    public static UUID directoryInFork(String forkId, UUID original) {
        return hash(of(forkId).publicId + " " + original);
    }

    private static UUID hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
    }
}
