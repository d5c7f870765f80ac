package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.RequestContext;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Distinguishes an operator's offset reset from the progress of a consumer that assigns its own partitions. The requests look the same, but
 * a consumer keeps committing over one connection, and its offsets only move forward.
 *
 * <p>Threading: thread-safe.
 */
final class ResetDetector {
    private static final int FIRST_COMMITS = 100;
    private static final int MAX_CONNECTIONS = 20_000;
    private static final int MAX_PARTITIONS = 50_000;

    /** The client ID of the HTTP API, whose only commits are resets. */
    private static final String OF_CONSOLE = "http";

    // Keyed by hashes, because names may be long. The least recently used entry is first.
    private final SequencedMap<String, Integer> commitsOfConnection = new LinkedHashMap<>(16, 0.75f, true);
    private final SequencedMap<Long, Long> lastOffsets = new LinkedHashMap<>(16, 0.75f, true);

    /** Records a commit by a member or a transaction. It is never a reset, but a later reset may move back from it. */
    synchronized void noteProgress(CommitOffsets request) {
        if (!lastOffsets.isEmpty()) {
            request.offsets()
                    .forEach((partition, offset) -> lastOffsets.replace(key(request, partition), offset.offset()));
        }
    }

    /** Records any other commit, and returns whether it counts as a reset. */
    synchronized boolean isReset(RequestContext client, CommitOffsets request) {
        int count = commitsOfConnection.merge(
                client.remote() + " " + request.group().hashCode(),
                1,
                (before, _) -> Math.min(before, FIRST_COMMITS) + 1);
        trim(commitsOfConnection, MAX_CONNECTIONS);
        boolean isProgress = true;
        for (var each : request.offsets().entrySet()) {
            long offset = each.getValue().offset();
            Long before = lastOffsets.put(key(request, each.getKey()), offset);
            isProgress &= before != null && before <= offset;
            trim(lastOffsets, MAX_PARTITIONS);
        }
        return !isProgress || count <= FIRST_COMMITS || client.clientId().equals(OF_CONSOLE);
    }

    private static long key(CommitOffsets request, TopicPartition partition) {
        long names =
                1_000_000_007L * request.group().hashCode() + partition.topic().hashCode();
        return 1_000_003 * names + partition.partition();
    }

    private static void trim(SequencedMap<?, ?> entries, int max) {
        if (entries.size() > max) {
            entries.pollFirstEntry();
        }
    }
}
