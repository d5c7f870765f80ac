package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The settings of the plugin. */
record S3Settings(
        Optional<URI> endpoint,
        String region,
        boolean isPathStyle,
        Credentials credentials,
        Optional<Path> credentialsFile,
        Duration timeout) {
    /** Where the access key comes from. */
    enum Credentials {
        FILE,
        ENVIRONMENT,
        INSTANCE,
        CONTAINER,
        NONE
    }

    private static final String PREFIX = "object-store.s3.";

    static final ConfigKey<URI> ENDPOINT = new ConfigKey<>(
            PREFIX + "endpoint",
            "",
            "http://HOST:PORT or https://HOST:PORT",
            "The server, unless it is Amazon's.",
            S3Settings::parseEndpoint);
    static final ConfigKey<String> REGION = ConfigKey.text(PREFIX + "region", "us-east-1", "The bucket's region.");
    static final ConfigKey<Boolean> PATH_STYLE = ConfigKey.flag(
            PREFIX + "path-style",
            true,
            "Whether requests to an endpoint name the bucket in the path, and not in the host.");
    static final ConfigKey<Credentials> CREDENTIALS = ConfigKey.choice(
            PREFIX + "credentials",
            Credentials.FILE,
            "Where the access key comes from: the credentials file, the variables AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, the role of an EC2 instance, the role of an ECS task or EKS pod, or nowhere.");
    static final ConfigKey<Path> CREDENTIALS_FILE = ConfigKey.path(
            PREFIX + "credentials-file",
            "",
            "A file with the lines aws_access_key_id=... and aws_secret_access_key=..., and perhaps aws_session_token=.... A change takes effect at once.");
    static final ConfigKey<Duration> TIMEOUT = ConfigKey.duration(
            PREFIX + "timeout",
            "15s",
            Duration.ofMillis(100),
            Duration.ofSeconds(30),
            "How long the server may be silent. A request is tried three times.");
    static final List<ConfigKey<?>> KEYS =
            List.of(ENDPOINT, REGION, PATH_STYLE, CREDENTIALS, CREDENTIALS_FILE, TIMEOUT);

    static S3Settings of(Settings settings) {
        if (!settings.get(REGION).matches("[A-Za-z0-9-]{1,64}")) {
            throw new ConfigException(REGION.name() + " is no region; a region looks like eu-central-1");
        }
        return new S3Settings(
                optional(settings, ENDPOINT),
                settings.get(REGION),
                settings.get(PATH_STYLE),
                settings.get(CREDENTIALS),
                optional(settings, CREDENTIALS_FILE),
                settings.get(TIMEOUT));
    }

    private static <T> Optional<T> optional(Settings settings, ConfigKey<T> key) {
        return settings.values().getOrDefault(key.name(), "").isBlank()
                ? Optional.empty()
                : Optional.of(settings.get(key));
    }

    private static URI parseEndpoint(String text) {
        if (!text.matches("https?://[^/@?#\\s]+/?")) {
            throw new IllegalArgumentException("it is no address of a server");
        }
        return URI.create(text);
    }
}
