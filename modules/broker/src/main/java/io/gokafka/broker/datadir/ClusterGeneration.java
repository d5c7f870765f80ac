package io.gokafka.broker.datadir;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of the cluster id that brokers use among themselves. Each recovery gives the cluster a new id, {@code ID~COUNT-TOKEN}, so brokers
 * of every version take the lost brokers for another cluster. Clients see only {@code ID}, which never changes.
 *
 * @param publicId the id that the cluster was founded with
 * @param recoveries how often the cluster was recovered, from 0
 */
public record ClusterGeneration(String publicId, int recoveries) {
    private static final Pattern RECOVERED = Pattern.compile("(.+)~([0-9]{1,6})-[0-9a-f]+");

    /** The parts of a whole cluster id. */
    public static ClusterGeneration of(String clusterId) {
        Matcher matcher = RECOVERED.matcher(clusterId);
        return matcher.matches()
                ? new ClusterGeneration(matcher.group(1), Integer.parseInt(matcher.group(2)))
                : new ClusterGeneration(clusterId, 0);
    }

    /**
     * The whole cluster id after the next recovery.
     *
     * @param token hexadecimal digits that tell two recoveries of the same cluster apart
     */
    public String nextId(String token) {
        return publicId + "~" + (recoveries + 1) + "-" + token;
    }

    /** Whether the cluster was ever recovered. */
    public boolean isRecovered() {
        return recoveries > 0;
    }

    /** Whether one of two whole cluster ids has replaced the other by a recovery. */
    public static boolean isRecoveryBetween(String clusterId, String otherId) {
        return of(clusterId).replaces(of(otherId)) || of(otherId).replaces(of(clusterId));
    }

    /** Whether this is the same cluster as the other one, after more recoveries. */
    public boolean replaces(ClusterGeneration other) {
        return publicId.equals(other.publicId) && recoveries > other.recoveries;
    }
}
