package io.gokafka.launcher.local;

import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Tells a container's health check which address to probe, since any of the configuration's sources may have changed it. */
final class HealthFile {

    /** Set by the container's entry point. */
    private static final String PROPERTY = "gokafka.health.file";

    private HealthFile() {}

    /** Does nothing outside the container images. */
    static void write(HostPort configured, BrokerInfo broker) {
        String file = System.getProperty(PROPERTY);
        if (file == null) {
            return;
        }
        int port = configured.port() != 0
                ? configured.port()
                : broker.endpoint(BrokerInfo.HTTP).map(HostPort::port).orElse(0);
        try {
            Files.writeString(
                    Path.of(file),
                    new HostPort(configured.isWildcard() ? "127.0.0.1" : configured.host(), port) + "\n");
        } catch (IOException e) {
            System.getLogger(HealthFile.class.getName())
                    .log(System.Logger.Level.WARNING, "The container health check will fail: " + FileErrors.explain(e));
        }
    }
}
