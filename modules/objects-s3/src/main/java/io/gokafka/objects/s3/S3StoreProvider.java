package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.objects.ThreadedObjectStore;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Opens stores with URLs such as {@code s3://bucket/prefix}. */
public final class S3StoreProvider implements ObjectStoreProvider {
    private static final Pattern BUCKET = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{1,254}");

    /** Called by the service loader. */
    public S3StoreProvider() {}

    @Override
    public String name() {
        return "s3";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return Stream.of(S3Settings.KEYS, CredentialSettings.KEYS, Encryption.KEYS, Connections.KEYS)
                .flatMap(List::stream)
                .toList();
    }

    @Override
    public ObjectStore open(URI location, Settings settings) {
        String bucket = Objects.requireNonNullElse(location.getAuthority(), "");
        if (!BUCKET.matcher(bucket).matches()) {
            throw new ConfigException("'" + location
                    + "' does not specify a valid bucket: use s3://BUCKET/PREFIX, and set the server address in "
                    + S3Settings.ENDPOINT.name());
        }
        String path = location.getPath().replaceAll("^/+|/+$", "");
        S3Settings own = S3Settings.of(settings);
        Encryption encryption = Encryption.of(settings);
        S3Store store = new S3Store(
                new S3Clients(own, CredentialSettings.of(settings, System.getenv()), Connections.of(settings)),
                bucket,
                path.isEmpty() ? "" : path + "/",
                encryption,
                new S3Failures(location.toString(), bucket, encryption));
        return new ThreadedObjectStore(
                store, location.toString(), S3Clients.callTimeout(own).plus(own.timeout()));
    }
}
