package io.gokafka.simulation.runtime;

import io.gokafka.simulation.loader.Replaces;
import java.lang.reflect.Field;
import java.security.SecureRandom;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Stand-ins for what differs from one JVM to the next: random numbers, identity hash codes, and the order of the JDK's unmodifiable sets
 * and maps.
 */
public final class Chance {
    private static final Comparator<Object> ORDER =
            Comparator.comparingInt(Object::hashCode).thenComparing(Object::toString);
    private static final Class<?> ORDERED_SET =
            Collections.unmodifiableSequencedSet(new LinkedHashSet<>()).getClass();
    private static final Class<?> ORDERED_MAP =
            Collections.unmodifiableSequencedMap(new LinkedHashMap<>()).getClass();

    private Chance() {}

    private static long next() {
        return EventLoop.current().scheduler().between(0, Long.MAX_VALUE);
    }

    @Replaces("java.util.UUID")
    public static UUID randomUUID() {
        return new UUID(next(), next());
    }

    @Replaces("java.util.random.RandomGenerator")
    public static RandomGenerator getDefault() {
        return new SplittableRandom(next());
    }

    @Replaces("java.security.SecureRandom")
    public static void nextBytes(SecureRandom random, byte[] bytes) {
        getDefault().nextBytes(bytes);
    }

    /** The hash code of an object whose class has none: objects are numbered when they are first asked. */
    public static int keptOrNextHashCode(int kept) {
        return kept != 0 ? kept : EventLoop.current().nextHashCode();
    }

    /** The real codes differ from run to run. One code for all objects is slow only in large tables. */
    @Replaces("java.lang.System")
    public static int identityHashCode(Object object) {
        return 0;
    }

    /** Gives a new constant a hash code. {@link Enum#hashCode} is final, and returns a field once the field is set. */
    @SuppressWarnings("EnumOrdinal") // any number does that is the same in each run
    public static void fixHashCode(Enum<?> constant) throws ReflectiveOperationException {
        Field hash = Enum.class.getDeclaredField("hash");
        hash.setAccessible(true);
        hash.setInt(constant, constant.ordinal() + 1);
    }

    /** Called with the result of each {@code Set.of}. */
    public static <T> Set<T> ordered(Set<T> set) {
        if (set.size() < 2) {
            return set;
        }
        LinkedHashSet<T> sorted = new LinkedHashSet<>();
        set.stream().sorted(ORDER).forEach(sorted::add);
        return Collections.unmodifiableSequencedSet(sorted);
    }

    /** Called with the result of each {@code Map.of} and {@code Map.ofEntries}. */
    public static <K, V> Map<K, V> ordered(Map<K, V> map) {
        if (map.size() < 2) {
            return map;
        }
        LinkedHashMap<K, V> sorted = new LinkedHashMap<>();
        map.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(ORDER))
                .forEach(e -> sorted.put(e.getKey(), e.getValue()));
        return Collections.unmodifiableSequencedMap(sorted);
    }

    @Replaces("java.util.Set")
    public static <T> Set<T> copyOf(Collection<T> elements) {
        if (ORDERED_SET.isInstance(elements)) {
            return (Set<T>) elements;
        }
        return elements.size() < 2
                ? Set.copyOf(elements)
                : Collections.unmodifiableSequencedSet(new LinkedHashSet<>(elements));
    }

    @Replaces("java.util.Map")
    public static <K, V> Map<K, V> copyOf(Map<K, V> map) {
        if (ORDERED_MAP.isInstance(map)) {
            return map;
        }
        return map.size() < 2 ? Map.copyOf(map) : Collections.unmodifiableSequencedMap(new LinkedHashMap<>(map));
    }

    @Replaces("java.util.stream.Collectors")
    public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
        return Collectors.collectingAndThen(Collectors.<T>toList(), Chance::copyOf);
    }
}
