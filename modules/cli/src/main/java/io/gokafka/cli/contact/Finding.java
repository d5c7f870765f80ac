package io.gokafka.cli.contact;

/** What listens at an address. The texts are for people, and begin with the address. */
sealed interface Finding {
    /** A server of our protocol, or what passes connections on to one. */
    record Broker() implements Finding {}

    /** A broker that takes TLS only. */
    record Secured() implements Finding {}

    /** Whether it is a broker's port for our clients. */
    default boolean isBroker() {
        return this instanceof Broker || this instanceof Secured;
    }

    /** Nothing that can be spoken with yet: a broker that starts may answer there soon. */
    record Nothing(String text) implements Finding {}

    /** A server of another protocol: waiting does not help. */
    record Stranger(String text) implements Finding {}
}
