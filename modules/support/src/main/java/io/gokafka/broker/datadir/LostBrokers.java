package io.gokafka.broker.datadir;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The brokers that a recovery left out, as {@link RecoveryFile#LOST_BROKERS} records them.
 *
 * @param since when the cluster was recovered
 * @param endpoints the last known addresses of the lost brokers
 */
public record LostBrokers(Instant since, List<Endpoint> endpoints) {
    /**
     * One address of a lost broker.
     *
     * @param name the transport that listened there
     */
    public record Endpoint(BrokerId broker, String name, HostPort address) {}

    public LostBrokers {
        endpoints = List.copyOf(endpoints);
    }

    /**
     * Reads the file of a data directory; empty if there is none.
     *
     * @throws ConfigException if the file is corrupt
     */
    public static Optional<LostBrokers> read(Path directory) {
        try {
            return RecoveryFile.LOST_BROKERS.read(directory).map(LostBrokers::parse);
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new ConfigException(RecoveryFile.LOST_BROKERS.in(directory) + " is damaged (" + e.getMessage()
                    + "): delete the file. It is only used to warn about lost brokers that come back");
        }
    }

    private static LostBrokers parse(String text) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (String line : text.lines().skip(1).toList()) {
            String[] words = line.split(" ", 3);
            if (words.length < 3) {
                throw new IllegalArgumentException("'" + line + "' is not a valid broker address");
            }
            endpoints.add(new Endpoint(new BrokerId(words[0]), words[2], HostPort.parse(words[1])));
        }
        return new LostBrokers(Instant.parse(text.lines().findFirst().orElse("")), endpoints);
    }

    /** Replaces the file of a data directory, durably. */
    public void write(Path directory) {
        StringBuilder text = new StringBuilder(since + "\n");
        endpoints.forEach(each -> text.append(each.broker() + " " + each.address() + " " + each.name() + "\n"));
        RecoveryFile.LOST_BROKERS.write(directory, text.toString());
    }
}
