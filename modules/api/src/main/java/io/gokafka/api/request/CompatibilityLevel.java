package io.gokafka.api.request;

/** Which schemas a subject accepts as its next version. The names are stored, so they never change. */
public enum CompatibilityLevel {
    /** Any schema. */
    NONE,
    /** A reader with the new schema can read the data of the latest version. The default. */
    BACKWARD,
    /** A reader with the new schema can read the data of all versions. */
    BACKWARD_TRANSITIVE,
    /** A reader with the latest version can read the data of the new schema. */
    FORWARD,
    /** A reader with any version can read the data of the new schema. */
    FORWARD_TRANSITIVE,
    /** Both {@link #BACKWARD} and {@link #FORWARD}. */
    FULL,
    /** Both {@link #BACKWARD_TRANSITIVE} and {@link #FORWARD_TRANSITIVE}. */
    FULL_TRANSITIVE;

    /** Whether the new schema must read earlier data. */
    public boolean isBackward() {
        return this != NONE && this != FORWARD && this != FORWARD_TRANSITIVE;
    }

    /** Whether earlier schemas must read the new data. */
    public boolean isForward() {
        return this != NONE && this != BACKWARD && this != BACKWARD_TRANSITIVE;
    }

    /** Whether all versions are checked, rather than only the latest. */
    public boolean isTransitive() {
        return this == BACKWARD_TRANSITIVE || this == FORWARD_TRANSITIVE || this == FULL_TRANSITIVE;
    }
}
