package io.gokafka.kit.process;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** A broker of gokafka as a process, with its health checks. */
public class BrokerProcess extends ServerProcess {
    private final String http;
    private final Duration timeout;

    /**
     * A broker that has not been started.
     *
     * @param http where this JVM reaches the broker's HTTP port, as {@code host:port}
     * @param timeout how long a health check waits for a connection, and for an answer
     */
    public BrokerProcess(Path log, String http, Duration timeout) {
        super(log);
        this.http = http;
        this.timeout = timeout;
    }

    /** The address of the HTTP port. */
    public final String http() {
        return http;
    }

    /** Whether the broker says that it is ready. */
    public final boolean isReady() {
        return status("/health/ready") == HttpURLConnection.HTTP_OK;
    }

    /** Whether the broker says that each of its replicas has caught up. */
    public final boolean isInSync() {
        return status("/health/in-sync") == HttpURLConnection.HTTP_OK;
    }

    /** The status of a GET request; -1 without an answer. */
    public final int status(String path) {
        try {
            var connection = (HttpURLConnection)
                    URI.create("http://" + http + path).toURL().openConnection();
            connection.setConnectTimeout(Math.toIntExact(timeout.toMillis()));
            connection.setReadTimeout(Math.toIntExact(timeout.toMillis()));
            return connection.getResponseCode();
        } catch (IOException e) {
            return -1;
        }
    }
}
