package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.record.InvalidBatchException;
import io.gokafka.api.request.Backup;
import io.gokafka.api.request.TieredObject;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.transfer.StateParts;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The stored format of a {@link Manifest}. Later releases must remain able to read every version of it. */
final class ManifestCodec {
    /** The summary always fits in this many bytes at the start. */
    static final int HEAD_BYTES = 256;

    private static final int MAGIC = 0x474b_4250; // GKBP
    private static final int FIRST_VERSION = 1;

    /** Adds the tiered objects to each log. */
    private static final int TIERED_VERSION = 2;

    /**
     * Stores each log's object list with {@link LogCodec}, and adds what a partial backup is missing ({@link Manifest.Omission}) and what was
     * excluded. This is the only version that is written.
     */
    private static final int VERSION = 3;

    private static final int SECTION_HEADER = 2 * Integer.BYTES;

    private ManifestCodec() {}

    static ByteBuffer encode(Manifest manifest) {
        Backup summary = manifest.summary();
        byte[] head = new ByteWriter()
                .number(VERSION)
                .text(summary.id())
                .number(summary.time())
                .number(summary.topics())
                .number(summary.bytes())
                .number(summary.uploadedBytes())
                .number(summary.hold())
                .number(summary.isPartial() ? 1 : 0)
                .toBytes();
        return sections(MAGIC, List.of(head, body(manifest)));
    }

    static ByteBuffer sections(int magic, List<byte[]> sections) {
        ByteBuffer out = ByteBuffer.allocate(Integer.BYTES
                        + sections.stream()
                                .mapToInt(each -> SECTION_HEADER + each.length)
                                .sum())
                .putInt(magic);
        for (byte[] section : sections) {
            out.putInt(section.length)
                    .putInt(LogContent.checksum(ByteBuffer.wrap(section)))
                    .put(section);
        }
        return out.flip();
    }

    /** Reads the first section and advances the buffer past it. Empty if the bytes are corrupt. */
    static Optional<ByteReader> firstSection(int magic, ByteBuffer in) {
        return in.remaining() < Integer.BYTES || in.getInt() != magic ? Optional.empty() : section(in);
    }

    private static byte[] body(Manifest manifest) {
        ByteWriter out = new ByteWriter()
                .text(manifest.clusterId())
                .number(manifest.level())
                .number(manifest.topics().size());
        for (Manifest.Topic topic : manifest.topics()) {
            out.text(topic.name()).text(topic.id().toString()).number(topic.replicationFactor());
            write(out, topic.configs());
            out.number(topic.logs().size());
            topic.logs().forEach(log -> LogCodec.write(out, log));
        }
        write(out, manifest.settings());
        out.number(manifest.users().size());
        manifest.users()
                .forEach((name, credentials) -> out.text(name)
                        .texts(credentials.stream()
                                .map(ScramCredential::encoded)
                                .toList()));
        out.number(manifest.states().size());
        manifest.states().forEach((kind, parts) -> out.text(kind).bytes(StateParts.toBytes(parts)));
        out.number(manifest.omissions().size());
        manifest.omissions()
                .forEach(omission ->
                        out.text(omission.topic()).text(omission.text()).text(omission.lastBackup()));
        out.texts(manifest.excluded());
        return out.toBytes();
    }

    private static void write(ByteWriter out, Map<String, String> settings) {
        out.number(settings.size());
        new TreeMap<>(settings).forEach((name, value) -> out.text(name).text(value));
    }

    /** The summary at the start of a manifest; empty if the bytes are corrupt. Throws {@link ObjectStoreException} for a newer format. */
    static Optional<Backup> summary(ByteBuffer content) {
        return readHead(content.duplicate()).map(Head::summary);
    }

    private record Head(long version, Backup summary) {}

    private static Optional<Head> readHead(ByteBuffer in) {
        return firstSection(MAGIC, in).map(ManifestCodec::headOf);
    }

    private static Head headOf(ByteReader in) {
        long version = in.number();
        if (version < FIRST_VERSION || version > VERSION) {
            throw ObjectStoreException.refused("the backup uses format " + version
                    + ", but this version of gokafka only supports formats up to " + VERSION + ": upgrade the brokers");
        }
        return new Head(
                version,
                new Backup(
                        in.text(),
                        in.number(),
                        in.integer(),
                        in.number(),
                        in.number(),
                        in.number(),
                        version == VERSION && in.number() == 1));
    }

    /** Like {@link #summary}, but decodes the entire manifest. */
    static Optional<Manifest> decode(ByteBuffer content) {
        ByteBuffer in = content.duplicate();
        try {
            return readHead(in)
                    .flatMap(head -> section(in).filter(_ -> !in.hasRemaining()).map(body -> manifestOf(head, body)));
        } catch (IllegalArgumentException | ArithmeticException | BufferUnderflowException | InvalidBatchException e) {
            return Optional.empty();
        }
    }

    private static Optional<ByteReader> section(ByteBuffer in) {
        int length = in.remaining() < SECTION_HEADER ? -1 : in.getInt();
        if (length < 0 || length > in.remaining() - Integer.BYTES) {
            return Optional.empty();
        }
        int checksum = in.getInt();
        byte[] bytes = new byte[length];
        in.get(bytes);
        return LogContent.checksum(ByteBuffer.wrap(bytes)) == checksum
                ? Optional.of(new ByteReader(bytes))
                : Optional.empty();
    }

    private static Manifest manifestOf(Head head, ByteReader in) {
        Manifest manifest = new Manifest(
                head.summary(),
                in.text(),
                in.integer(),
                list(in, _ -> topicOf(in, head.version())),
                map(in, in::text),
                map(in, () -> list(in, _ -> ScramCredential.parse(in.text()))),
                map(in, () -> StateParts.of(in.bytes())),
                head.version() == VERSION
                        ? list(in, _ -> new Manifest.Omission(in.text(), in.text(), in.text()))
                        : List.of(),
                head.version() == VERSION ? list(in, _ -> in.text()) : List.of());
        in.end();
        return manifest;
    }

    private static Manifest.Topic topicOf(ByteReader in, long version) {
        String name = in.text();
        UUID id = UUID.fromString(in.text());
        return new Manifest.Topic(
                name,
                id,
                in.integer(),
                map(in, in::text),
                list(in, number -> logOf(new PartitionKey(id, number), in, version)));
    }

    private static Manifest.Log logOf(PartitionKey partition, ByteReader in, long version) {
        if (version == VERSION) {
            return LogCodec.log(partition, in);
        }
        long start = in.number();
        long end = in.number();
        List<TieredObject> tiered = version == TIERED_VERSION ? TierCodec.readObjects(in) : List.of();
        return new Manifest.Log(
                start,
                end,
                tiered.stream().map(each -> LogObject.of(partition, each)).toList(),
                list(in, _ -> LogCodec.own(partition, Optional.empty(), in)));
    }

    private static <T> List<T> list(ByteReader in, IntFunction<T> item) {
        return IntStream.range(0, in.length()).mapToObj(item).toList();
    }

    private static <T> Map<String, T> map(ByteReader in, Supplier<T> value) {
        Map<String, T> map = new TreeMap<>();
        for (int left = in.length(); left > 0; left--) {
            map.put(in.text(), value.get());
        }
        return map;
    }
}
