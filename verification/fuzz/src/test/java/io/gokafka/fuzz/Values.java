package io.gokafka.fuzz;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogSlice;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Compares results by their content. The {@code equals} of a record compares its arrays by identity. */
final class Values {
    private Values() {}

    static boolean areEqual(@Nullable Object a, @Nullable Object b) throws ReflectiveOperationException {
        if (Objects.deepEquals(a, b)) {
            return true;
        }
        return switch (a) {
            case Optional<?> one when b instanceof Optional<?> other -> areEqual(one.orElse(null), other.orElse(null));
            case List<?> one when b instanceof List<?> other -> listsAreEqual(one, other);
            case Map<?, ?> one when b instanceof Map<?, ?> other -> mapsAreEqual(one, other);
            case Record one when b != null && b.getClass() == one.getClass() -> recordsAreEqual(one, b);
            case RecordBatch one
            when b instanceof RecordBatch other -> one.buffer().equals(other.buffer());
            case LogSlice one when b instanceof LogSlice other -> one.toBuffer().equals(other.toBuffer());
            case null, default -> false;
        };
    }

    private static boolean listsAreEqual(List<?> one, List<?> other) throws ReflectiveOperationException {
        boolean equal = one.size() == other.size();
        for (int i = 0; equal && i < one.size(); i++) {
            equal = areEqual(one.get(i), other.get(i));
        }
        return equal;
    }

    private static boolean mapsAreEqual(Map<?, ?> one, Map<?, ?> other) throws ReflectiveOperationException {
        boolean equal = one.keySet().equals(other.keySet());
        for (Map.Entry<?, ?> entry : one.entrySet()) {
            equal = equal && areEqual(entry.getValue(), other.get(entry.getKey()));
        }
        return equal;
    }

    private static boolean recordsAreEqual(Record one, Object other) throws ReflectiveOperationException {
        for (RecordComponent component : one.getClass().getRecordComponents()) {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            if (!areEqual(accessor.invoke(one), accessor.invoke(other))) {
                return false;
            }
        }
        return true;
    }
}
