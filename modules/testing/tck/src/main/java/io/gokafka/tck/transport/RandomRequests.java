package io.gokafka.tck.transport;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.record.RecordBatch;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Produce;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.common.request.RequestTypes;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Seeded random requests and responses of every kind, for testing a transport's encoding. The values have the right types but no meaning.
 * Not thread-safe.
 */
public final class RandomRequests {
    private static final int ATTEMPTS = 1000;

    private final SplittableRandom random;
    private final boolean setsEveryField;

    private final Map<Class<?>, Supplier<Object>> simpleValues = Map.ofEntries(
            Map.entry(String.class, this::text),
            Map.entry(boolean.class, this::flag),
            Map.entry(Boolean.class, this::flag),
            Map.entry(short.class, () -> (short) number(Short.MAX_VALUE)),
            Map.entry(int.class, () -> (int) number(Integer.MAX_VALUE)),
            Map.entry(Integer.class, () -> (int) number(Integer.MAX_VALUE)),
            Map.entry(long.class, () -> number(Long.MAX_VALUE)),
            Map.entry(Long.class, () -> number(Long.MAX_VALUE)),
            Map.entry(double.class, () -> below(1000) / 8.0),
            Map.entry(Double.class, () -> below(1000) / 8.0),
            Map.entry(byte[].class, () -> bytes(below(5))),
            Map.entry(
                    OptionalLong.class,
                    () -> isPresent() ? OptionalLong.of(number(Long.MAX_VALUE)) : OptionalLong.empty()),
            Map.entry(OptionalInt.class, () -> isPresent() ? OptionalInt.of(below(100)) : OptionalInt.empty()),
            Map.entry(Duration.class, () -> Duration.ofMillis(1L + below(100_000))),
            Map.entry(UUID.class, () -> new UUID(number(Long.MAX_VALUE), number(Long.MAX_VALUE))),
            Map.entry(BrokerId.class, () -> new BrokerId("node" + below(100))),
            Map.entry(HostPort.class, () -> new HostPort(flag() ? "::1" : "host" + below(9), below(65_536))),
            Map.entry(ProducerIdentity.class, () -> new ProducerIdentity(below(1000), (short) below(Short.MAX_VALUE))),
            Map.entry(ScramCredential.class, this::credential),
            Map.entry(RecordBatch.class, () -> Samples.batch(text())),
            Map.entry(LogSlice.class, () -> LogSlice.of(Samples.batch(text()).buffer())));

    private RandomRequests(long seed, boolean setsEveryField) {
        this.random = new SplittableRandom(seed);
        this.setsEveryField = setsEveryField;
    }

    /** Requests and responses in which a collection may be empty, an optional value absent, and a number 0 or -1. */
    public static RandomRequests of(long seed) {
        return new RandomRequests(seed, false);
    }

    static RandomRequests withEveryFieldSet(long seed) {
        return new RandomRequests(seed, true);
    }

    /** A request or a response in a form whose {@code equals} compares batches and arrays by their bytes. */
    public static Object comparable(Object value) {
        return Views.of(value);
    }

    /** A request of a kind, which is one of the permitted subclasses of {@link Request}. */
    public Request<?> request(Class<?> kind) {
        return (Request<?>) value(kind);
    }

    /** A response to a kind of request. */
    public Response answer(Class<?> kind) {
        return (Response) value(RequestTypes.responseOf(kind));
    }

    private Object value(Type type) {
        if (type instanceof ParameterizedType generic) {
            return container(generic);
        }
        Class<?> raw = (Class<?>) type;
        Supplier<Object> simple = simpleValues.get(raw);
        if (simple != null) {
            return simple.get();
        }
        if (raw.isEnum()) {
            return oneOf(raw.getEnumConstants());
        }
        if (raw.isSealed()) {
            return value(oneOf(raw.getPermittedSubclasses()));
        }
        if (raw.isRecord()) {
            return withoutLocalParts(record(raw));
        }
        throw new IllegalStateException(
                "RandomRequests cannot make a " + raw.getName() + ": add the type to simpleValues");
    }

    private Object container(ParameterizedType type) {
        Type[] arguments = type.getActualTypeArguments();
        if (type.getRawType().equals(Optional.class)) {
            return isPresent() ? Optional.of(value(arguments[0])) : Optional.empty();
        }
        List<Object> elements = Stream.generate(() -> value(arguments[0]))
                .limit(isPresent() ? 1 + below(3) : 0)
                .toList();
        if (type.getRawType().equals(Map.class)) {
            Map<Object, Object> map = new HashMap<>();
            elements.forEach(key -> map.put(key, value(arguments[1])));
            return map;
        }
        return type.getRawType().equals(Set.class) ? Set.copyOf(elements) : elements;
    }

    /** A record's constructor may reject some values. */
    private Object record(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        for (int attempt = 1; ; attempt++) {
            Object[] values = Arrays.stream(components)
                    .map(each -> value(each.getGenericType()))
                    .toArray();
            try {
                return type.getConstructor(types).newInstance(values);
            } catch (ReflectiveOperationException e) {
                if (attempt == ATTEMPTS || !(e instanceof InvocationTargetException)) {
                    throw new IllegalStateException(
                            "RandomRequests cannot make a " + type.getName() + ": add the type to simpleValues", e);
                }
            }
        }
    }

    /** Leaves out what a transport need not carry. */
    private static Object withoutLocalParts(Object value) {
        return switch (value) {
            case Failure failure -> new Failure(failure.code(), failure.message(), failure.leader());
            case Produce(var topic, var _, var partition, var acks, var batch, var timeout, var transaction) ->
                new Produce(topic, Optional.empty(), partition, acks, batch, timeout, transaction);
            case ShareFetch fetch -> fetch.withMaxBytes(4096); // a transport may lower a large limit
            case ReceiveJobs(var queue, var maxJobs, var maxWait, var lock, var settlements)
            when maxJobs == 0 ->
                new ReceiveJobs(queue, 1, maxWait, lock, settlements); // a transport may take 0 for the default
            case DescribeQuotas.Result answer -> {
                var quotas = new HashMap<>(answer.quotas());
                quotas.values().removeIf(Map::isEmpty);
                yield new DescribeQuotas.Result(quotas);
            }
            default -> value;
        };
    }

    private ScramCredential credential() {
        ScramMechanism mechanism = oneOf(ScramMechanism.values());
        return ScramCredential.ofSalted(mechanism, ScramCredential.ITERATIONS + below(100), bytes(8), bytes(8));
    }

    private String text() {
        return (below(4) == 0 ? "größe-€" : "name") + below(1000);
    }

    private long number(long most) {
        return isPresent() ? 1 + random.nextLong(flag() ? 1000 : most) : -below(2);
    }

    private byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private <T> T oneOf(T[] choices) {
        return choices[below(choices.length)];
    }

    private boolean isPresent() {
        return setsEveryField || below(3) > 0;
    }

    private boolean flag() {
        return random.nextBoolean();
    }

    private int below(int bound) {
        return random.nextInt(bound);
    }
}
