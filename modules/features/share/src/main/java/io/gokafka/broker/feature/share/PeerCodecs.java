package io.gokafka.broker.feature.share;

import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.partition.read.Decompression;
import io.gokafka.broker.peer.PeerRequest;
import java.io.DataInput;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Builds the codecs of this feature's {@link PeerRequest}s from the compact encoding that its records use. Pure. */
final class PeerCodecs {
    private PeerCodecs() {}

    static <T> PeerRequest.Codec<T> of(BiConsumer<T, ByteWriter> writer, Function<ByteReader, T> reader) {
        return new PeerRequest.Codec<>(
                (value, out) -> {
                    ByteWriter encoded = new ByteWriter();
                    writer.accept(value, encoded);
                    byte[] bytes = encoded.toBytes();
                    out.writeInt(bytes.length);
                    out.write(bytes);
                },
                in -> {
                    ByteReader encoded = new ByteReader(read(in));
                    T value = reader.apply(encoded);
                    encoded.end();
                    return value;
                });
    }

    private static byte[] read(DataInput in) throws IOException {
        int length = in.readInt();
        if (length < 0 || length > 2L * Decompression.MAX_BYTES) {
            throw new IOException("invalid length " + length);
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        return bytes;
    }

    static <T> PeerRequest.Codec<List<T>> listOf(BiConsumer<T, ByteWriter> writer, Function<ByteReader, T> reader) {
        return of((items, out) -> write(out, items, writer), in -> list(in, reader));
    }

    static <T> ByteWriter write(ByteWriter out, List<T> items, BiConsumer<T, ByteWriter> writer) {
        out.number(items.size());
        items.forEach(item -> writer.accept(item, out));
        return out;
    }

    static <T> List<T> list(ByteReader in, Function<ByteReader, T> reader) {
        List<T> items = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            items.add(reader.apply(in));
        }
        return items;
    }
}
