package io.gokafka.fuzz;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.gokafka.api.record.Record;
import io.gokafka.broker.state.ReplicatedState;
import io.gokafka.broker.state.StateRecord;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The fuzz tests that each {@link ReplicatedState} gets. A state refuses bytes by {@link IllegalStateException}, which stops its replica. */
public final class StateFuzz {
    private StateFuzz() {}

    /** Replays each input on top of the records. An input is the length of the key, the key and the value; an empty value removes the key. */
    public static <S extends ReplicatedState> Fuzz<S> records(
            String name, Supplier<S> empty, List<StateRecord> records) {
        return Fuzz.of(name + "-record", bytes -> {
                    S state = after(empty, records);
                    int keyEnd = bytes.length == 0 ? 0 : Math.min(bytes.length, 1 + Byte.toUnsignedInt(bytes[0]));
                    state.replay(record(
                            keyEnd == 0 ? null : Arrays.copyOfRange(bytes, 1, keyEnd),
                            keyEnd == bytes.length ? null : Arrays.copyOfRange(bytes, keyEnd, bytes.length)));
                    S restored = empty.get();
                    assertDoesNotThrow(() -> restored.restore(state.image()));
                    return state;
                })
                .refusesWith(IllegalStateException.class)
                .samples(records.stream().map(StateFuzz::input).toList());
    }

    /** Restores each input. The samples are the images after more and more of the records. */
    public static <S extends ReplicatedState> Fuzz<S> images(
            String name, Supplier<S> empty, List<StateRecord> records, Function<S, Object> content) throws Exception {
        return Fuzz.of(name + "-image", bytes -> {
                    S state = empty.get();
                    state.restore(bytes);
                    return state;
                })
                .refusesWith(IllegalStateException.class)
                .writesWith(ReplicatedState::image, content)
                .values(IntStream.rangeClosed(1, records.size())
                        .mapToObj(n -> after(empty, records.subList(0, n)))
                        .toList());
    }

    private static <S extends ReplicatedState> S after(Supplier<S> empty, List<StateRecord> records) {
        S state = empty.get();
        records.forEach(each -> state.replay(record(each.key(), each.value())));
        return state;
    }

    private static Record record(byte @Nullable [] key, byte @Nullable [] value) {
        return new Record(0, 0, key, value, List.of());
    }

    private static byte[] input(StateRecord record) {
        byte[] value = record.value();
        return Bytes.join(new byte[] {(byte) record.key().length}, record.key(), value == null ? new byte[0] : value);
    }
}
