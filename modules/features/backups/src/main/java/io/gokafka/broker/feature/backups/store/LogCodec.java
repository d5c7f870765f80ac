package io.gokafka.broker.feature.backups.store;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.TierCodec;
import java.nio.ByteBuffer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** Encodes a log's entries in format 3, for manifests and lists. Later releases must remain able to read these bytes. */
final class LogCodec {
    private static final int OWN = 0;
    private static final int TIERED = 1;
    private static final int LIST = 2;

    private static final int LOOSE_MAGIC = 0x474b_4244; // GKBD

    private LogCodec() {}

    /** Encodes a set of entries from any partitions. */
    static ByteBuffer encodeLoose(Set<LogObject> entries) {
        ByteWriter out = new ByteWriter().number(entries.size());
        entries.forEach(each -> write(
                out.text(each.partition().topic().toString())
                        .number(each.partition().partition()),
                List.of(each)));
        return ManifestCodec.sections(LOOSE_MAGIC, List.of(out.toBytes()));
    }

    static Optional<Set<LogObject>> decodeLoose(ByteBuffer content) {
        return ManifestCodec.firstSection(LOOSE_MAGIC, content.duplicate()).map(in -> {
            Set<LogObject> all = new LinkedHashSet<>();
            for (int left = in.length(); left > 0; left--) {
                all.addAll(entries(new PartitionKey(UUID.fromString(in.text()), in.integer()), in));
            }
            return all;
        });
    }

    static void write(ByteWriter out, Manifest.Log log) {
        write(out.number(log.start()).number(log.end()), log.tiered());
        write(out, log.own());
    }

    static Manifest.Log log(PartitionKey partition, ByteReader in) {
        return new Manifest.Log(in.number(), in.number(), entries(partition, in), entries(partition, in));
    }

    static void write(ByteWriter out, List<LogObject> entries) {
        out.number(entries.size());
        for (LogObject each : entries) {
            if (each.tiered().isPresent()) {
                TierCodec.writeObjects(out.number(TIERED), List.of(each.tiered().get()));
            } else {
                out.number(each.isList() ? LIST : OWN);
                each.listing()
                        .ifPresent(list -> out.number(list.level())
                                .number(list.count())
                                .number(list.bytes())
                                .number(list.newestTime())
                                .number(list.digest()));
                writeOwn(out, each);
            }
        }
    }

    static List<LogObject> entries(PartitionKey partition, ByteReader in) {
        return IntStream.range(0, in.length())
                .mapToObj(_ -> entry(partition, in))
                .toList();
    }

    private static LogObject entry(PartitionKey partition, ByteReader in) {
        return switch (in.integer()) {
            case OWN -> own(partition, Optional.empty(), in);
            case TIERED ->
                LogObject.of(
                        partition,
                        TierCodec.readObjects(in).stream()
                                .findFirst()
                                .orElseThrow(() -> new IllegalArgumentException("an entry has no object")));
            case LIST ->
                own(
                        partition,
                        Optional.of(new LogObject.Listing(
                                in.integer(), in.number(), in.number(), in.number(), in.number())),
                        in);
            default -> throw new IllegalArgumentException("unknown entry kind");
        };
    }

    /** The same in all formats. */
    private static void writeOwn(ByteWriter out, LogObject object) {
        out.number(object.from())
                .number(object.end() - object.from())
                .number(object.term())
                .number(object.id())
                .number(object.size())
                .number(object.checksum())
                .number(object.fingerprint());
    }

    static LogObject own(PartitionKey partition, Optional<LogObject.Listing> listing, ByteReader in) {
        long from = in.number();
        return new LogObject(
                partition,
                from,
                from + in.number(),
                in.number(),
                in.number(),
                in.integer(),
                in.integer(),
                in.number(),
                Optional.empty(),
                listing);
    }
}
