package io.gokafka.tck.transport;

import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.storage.LogSlice;
import java.lang.reflect.RecordComponent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Requests and responses in a comparable form, in which batches, slices and arrays are compared by their bytes. */
final class Views {
    private Views() {}

    static Object of(Object value) {
        return switch (value) {
            case RecordBatch batch -> batch.buffer();
            case LogSlice slice -> slice.toBuffer();
            case byte[] bytes -> ByteBuffer.wrap(bytes);
            case Record record -> components(record);
            case Optional<?> optional -> optional.map(Views::of);
            case List<?> list -> list.stream().map(Views::of).toList();
            case Set<?> set -> set.stream().map(Views::of).collect(Collectors.toSet());
            case Map<?, ?> map ->
                map.entrySet().stream()
                        .collect(Collectors.toMap(each -> of(each.getKey()), each -> of(each.getValue())));
            default -> value;
        };
    }

    private static List<Object> components(Record record) {
        List<Object> view = new ArrayList<>(List.of(record.getClass().getName()));
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                view.add(of(component.getAccessor().invoke(record)));
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("cannot read " + component, e);
            }
        }
        return view;
    }
}
