package io.gokafka.api.request;

import io.gokafka.api.BrokerId;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/**
 * Asks a broker which replicas are out of sync even though their brokers may be reachable. This covers its own replicas and the followers
 * of the partitions that it leads.
 *
 * @param known the version of the response that the caller already has; 0 if it has none
 * @param maxWait how long the broker may hold the response while nothing has changed
 */
public record DescribeReplicas(long known, Duration maxWait) implements Request<DescribeReplicas.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /**
     * The broker's report.
     *
     * @param version changes whenever the report does, including across restarts
     * @param missing the replicas that are out of sync; all others are in sync
     * @param ended the terms in which the broker was reported as leader but has since stepped down, for partitions whose new leader it does
     *     not know
     * @param moves the partitions that the broker leads whose voters have changed since their move began
     */
    public record Result(long version, List<Missing> missing, List<ReportLeaders.Led> ended, List<MoveVoters> moves)
            implements Response {
        public Result {
            missing = List.copyOf(missing);
            ended = List.copyOf(ended);
            moves = List.copyOf(moves);
        }
    }

    /**
     * One broker's replicas that are out of sync for the same reason.
     *
     * @param topic the topic's ID
     * @param partitions the partition numbers
     * @param replica the broker that hosts the replicas
     * @param reason a human-readable reason
     */
    public record Missing(UUID topic, List<Integer> partitions, BrokerId replica, String reason) {
        public Missing {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * The voters of a moving partition. A new replica votes once it has caught up.
     *
     * @param term the term in which these are the voters
     */
    public record MoveVoters(UUID topicId, int partition, long term, List<BrokerId> voters) {
        public MoveVoters {
            voters = List.copyOf(voters);
        }
    }
}
