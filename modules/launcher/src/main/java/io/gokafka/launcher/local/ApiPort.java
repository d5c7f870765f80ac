package io.gokafka.launcher.local;

/** A port that a local cluster opens by default, but can do without. */
public enum ApiPort {
    /** The schema registry. Confluent's port, 8081, is the second broker's HTTP port. */
    REGISTRY("registry", 18_081),
    /** The REST API for records and jobs. */
    REST("rest", 28_080);

    private final String name;
    private final int defaultPort;

    ApiPort(String name, int defaultPort) {
        this.name = name;
        this.defaultPort = defaultPort;
    }

    /** The broker setting with the port's address. */
    public String setting() {
        return name + "-addr";
    }

    /** The flag of {@code gokafka cluster} that chooses the first broker's port. */
    public String flag() {
        return "--" + name + "-port";
    }

    /** The first broker's port, if it is free. */
    public int defaultPort() {
        return defaultPort;
    }
}
