package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.common.request.DescribeFounding.Founder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

/** The file {@code founders}: the brokers that found a cluster together. A broker needs the file until the metadata names them. */
public final class FoundersFile {
    private static final String NAME = "founders";

    private FoundersFile() {}

    /** The founders; empty if the cluster has been bootstrapped, or has a single founder. */
    public static List<Founder> read(DataDirectory directory, Identity identity) {
        return identity.begun()
                ? List.of()
                : new ClusterFile(directory.path().resolve(NAME), identity.clusterId()).read(FoundersFile::parse);
    }

    /** Call this before storing the identity. Durable on return. */
    public static void write(DataDirectory directory, String clusterId, List<Founder> founders) {
        new ClusterFile(directory.path().resolve(NAME), clusterId)
                .write(founders.stream().map(FoundersFile::format));
    }

    private static String format(Founder founder) {
        return founder.id() + " " + founder.directory()
                + new TreeMap<>(founder.endpoints())
                        .entrySet().stream()
                                .map(endpoint -> " " + endpoint.getKey() + "=" + endpoint.getValue())
                                .collect(Collectors.joining());
    }

    private static Founder parse(String line) {
        String[] words = line.split(" ", -1);
        if (words.length < 3) {
            throw new IllegalArgumentException("each line must have a name, a directory and addresses");
        }
        Map<String, HostPort> endpoints = new HashMap<>();
        for (String word : Arrays.asList(words).subList(2, words.length)) {
            int sign = word.indexOf('=');
            endpoints.put(word.substring(0, Math.max(sign, 0)), HostPort.parse(word.substring(sign + 1)));
        }
        return new Founder(new BrokerId(words[0]), UUID.fromString(words[1]), endpoints);
    }
}
