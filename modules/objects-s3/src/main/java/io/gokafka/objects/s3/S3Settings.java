package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The server's location and addressing style. */
record S3Settings(Optional<URI> endpoint, String region, boolean isPathStyle, Duration timeout) {
    static final String PREFIX = "object-store.s3.";

    static final ConfigKey<URI> ENDPOINT =
            server("endpoint", "Endpoint of an S3-compatible server. Leave empty for Amazon S3.");
    static final ConfigKey<String> REGION = ConfigKey.text(
            PREFIX + "region",
            "us-east-1",
            "Region of the bucket. If the bucket is in another region, the broker follows the server's redirect.");
    static final ConfigKey<Boolean> PATH_STYLE = ConfigKey.flag(
            PREFIX + "path-style",
            true,
            "Whether requests to a custom endpoint put the bucket name in the path instead of the hostname.");

    static final ConfigKey<Duration> TIMEOUT = ConfigKey.duration(
            PREFIX + "timeout",
            "15s",
            Duration.ofMillis(100),
            Duration.ofSeconds(30),
            "Maximum time to wait for data from the server. Each request is attempted up to three times.");
    static final List<ConfigKey<?>> KEYS = List.of(ENDPOINT, REGION, PATH_STYLE, TIMEOUT);

    static ConfigKey<URI> server(String name, String description) {
        return new ConfigKey<>(
                PREFIX + name, "", "http://HOST:PORT or https://HOST:PORT", description, S3Settings::parseEndpoint);
    }

    /** Declares a setting whose value is sent to the server and names something there. */
    static ConfigKey<String> identifier(String name, String description) {
        return new ConfigKey<>(PREFIX + name, "", "ASCII without spaces", description, text -> {
            if (!text.matches("[!-~]{0,2048}")) {
                throw new IllegalArgumentException("it contains invalid characters or is longer than 2048 characters");
            }
            return text;
        });
    }

    /** Rejects a setting that would have no effect. */
    static void refuseIfSet(Settings settings, ConfigKey<?> key, String needs) {
        if (optional(settings, key).isPresent()) {
            throw new ConfigException(key.name() + " has no effect without " + needs + ": set both or neither");
        }
    }

    static S3Settings of(Settings settings) {
        if (!settings.get(REGION).matches("[A-Za-z0-9-]{1,64}")) {
            throw new ConfigException(REGION.name() + " must be a region name, such as eu-central-1");
        }
        return new S3Settings(
                optional(settings, ENDPOINT), settings.get(REGION), settings.get(PATH_STYLE), settings.get(TIMEOUT));
    }

    static <T> Optional<T> optional(Settings settings, ConfigKey<T> key) {
        return settings.values().getOrDefault(key.name(), "").isBlank()
                ? Optional.empty()
                : Optional.of(settings.get(key));
    }

    private static URI parseEndpoint(String text) {
        if (!text.matches("https?://[^/@?#\\s]+/?")) {
            throw new IllegalArgumentException("it is not a valid server URL");
        }
        return URI.create(text);
    }
}
