package io.gokafka.broker.feature.backups.store;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * A checkpoint of what a running backup has uploaded, from which the next metadata leader can resume. The objects stay available, because
 * only a cleanup deletes them, and a cleanup only follows a new backup.
 *
 * @param after the ID of the newest backup when the uploads began, or empty if there was none
 * @param fullTicket the last request for a full backup that the uploads satisfy
 */
public record UploadCheckpoint(String after, long fullTicket, Map<PartitionKey, Manifest.Log> logs) {
    private static final int MAGIC = 0x474b_4255; // GKBU

    ByteBuffer encode() {
        ByteWriter out = new ByteWriter().text(after).number(fullTicket).number(logs.size());
        logs.forEach(
                (key, log) -> LogCodec.write(out.text(key.topic().toString()).number(key.partition()), log));
        return ManifestCodec.sections(MAGIC, List.of(out.toBytes()));
    }

    static Optional<UploadCheckpoint> decode(ByteBuffer content) {
        return ManifestCodec.firstSection(MAGIC, content.duplicate())
                .map(in -> new UploadCheckpoint(in.text(), in.number(), logsOf(in)));
    }

    private static Map<PartitionKey, Manifest.Log> logsOf(ByteReader in) {
        Map<PartitionKey, Manifest.Log> logs = new HashMap<>();
        for (int left = in.length(); left > 0; left--) {
            PartitionKey key = new PartitionKey(UUID.fromString(in.text()), in.integer());
            logs.put(key, LogCodec.log(key, in));
        }
        return logs;
    }
}
