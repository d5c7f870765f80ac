package io.gokafka.cli;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Builds a response to any request. Each value is derived from its component's name, so that swapped fields show up in the output, and
 * adding a component changes no other value. Every collection has one element.
 *
 * @param isFull whether optional values are present and flags are set
 * @param fixed values by component name, optionally prefixed by the record's name, as in {@code Topic.name}
 */
record SampleResponses(boolean isFull, Map<String, Object> fixed) {
    Response to(Request<?> request) {
        Type response = Stream.of(request.getClass().getGenericInterfaces())
                .filter(ParameterizedType.class::isInstance)
                .map(type -> ((ParameterizedType) type).getActualTypeArguments()[0])
                .findFirst()
                .orElseThrow();
        return (Response) of(response, "response");
    }

    private Object of(Type type, String name) {
        if (type instanceof ParameterizedType generic) {
            return container(generic, name);
        }
        Class<?> plain = (Class<?>) type;
        int number = 10 + Math.floorMod(name.hashCode(), 887);
        return switch (plain.getSimpleName()) {
            case "String" -> name;
            case "boolean" -> isFull;
            case "short" -> (short) number;
            case "int", "Integer" -> number;
            case "long", "Long" -> (long) number;
            case "double", "Double" -> number + 0.125;
            case "byte[]" -> isFull ? name.getBytes(StandardCharsets.UTF_8) : new byte[] {-1};
            case "OptionalLong" -> isFull ? OptionalLong.of(number) : OptionalLong.empty();
            case "Duration" -> Duration.ofSeconds(number);
            case "UUID" -> new UUID(1, number);
            case "BrokerId" -> new BrokerId("node1");
            case "HostPort" -> new HostPort("127.0.0.1", 9092);
            default -> plain.isEnum() ? plain.getEnumConstants()[0] : record(plain);
        };
    }

    private Object container(ParameterizedType type, String name) {
        Type[] elements = type.getActualTypeArguments();
        return switch (((Class<?>) type.getRawType()).getSimpleName()) {
            case "Optional" -> isFull ? Optional.of(of(elements[0], name)) : Optional.empty();
            case "List" -> List.of(of(elements[0], name));
            case "Set" -> Set.of(of(elements[0], name));
            case "Map" -> Map.of(of(elements[0], name + "Key"), of(elements[1], name));
            default -> throw new IllegalArgumentException("no sample of " + type);
        };
    }

    private Object record(Class<?> type) {
        List<RecordComponent> components = List.of(type.getRecordComponents());
        Object[] values =
                components.stream().map(component -> valueOf(type, component)).toArray();
        try {
            Constructor<?> canonical = type.getConstructor(
                    components.stream().map(RecordComponent::getType).toArray(Class<?>[]::new));
            return canonical.newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("no sample of " + type + ": " + e.getCause(), e);
        }
    }

    private Object valueOf(Class<?> owner, RecordComponent component) {
        String name = component.getName();
        String outer = owner.getName().replaceFirst(".*\\.", "").replace('$', '.');
        return Stream.of(outer + "." + name, name)
                .filter(fixed::containsKey)
                .findFirst()
                .map(fixed::get)
                .orElseGet(() -> of(component.getGenericType(), name));
    }
}
