package io.gokafka.objects.file;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreProvider;
import io.gokafka.api.objects.ThreadedObjectStore;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Opens stores with URLs such as {@code file:///mnt/backups}. */
public final class FolderStoreProvider implements ObjectStoreProvider {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** Called by the service loader. */
    public FolderStoreProvider() {}

    @Override
    public String name() {
        return "file";
    }

    @Override
    public List<ConfigKey<?>> settings() {
        return List.of();
    }

    @Override
    public ObjectStore open(URI location, Settings settings) {
        try {
            return new ThreadedObjectStore(new FolderStore(Path.of(location)), location.toString(), TIMEOUT);
        } catch (IllegalArgumentException e) {
            throw new ConfigException(
                    "'" + location
                            + "' is not a valid directory URL: use three slashes and an absolute path, such as file:///mnt/backups");
        }
    }
}
