package io.gokafka.api;

/**
 * The name of a broker, such as {@code node1}. The operator chooses it, and it is unique within the cluster.
 *
 * @param value 1 to 64 characters of {@code A-Z a-z 0-9 . _ -}, beginning with a letter or digit
 */
public record BrokerId(String value) implements Comparable<BrokerId> {
    private static final int MAX_LENGTH = 64;

    public BrokerId {
        if (!Names.isPlain(value, MAX_LENGTH) || !Names.isLetterOrDigit(value.charAt(0))) {
            throw new IllegalArgumentException(
                    "'" + value
                            + "' is not a valid broker ID: use 1 to 64 characters from A-Z a-z 0-9 . _ -, starting with a letter or digit");
        }
    }

    @Override
    public int compareTo(BrokerId other) {
        return value.compareTo(other.value);
    }

    /** Implemented explicitly, because the generated method is slow until the JIT's top tier compiles it. */
    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerId broker && value.equals(broker.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value;
    }
}
