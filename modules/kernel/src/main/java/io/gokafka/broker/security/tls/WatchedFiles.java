package io.gokafka.broker.security.tls;

import io.gokafka.api.config.ConfigException;
import io.gokafka.common.tls.KeyFile;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A value that is built from files, and rebuilt when they change. It compares contents rather than modification times, because Kubernetes
 * replaces secrets by switching a symbolic link. Not thread-safe.
 */
final class WatchedFiles<T> {
    private static final System.Logger LOG = System.getLogger(WatchedFiles.class.getName());

    private final Supplier<List<KeyFile>> read;
    private final Function<List<KeyFile>, T> make;
    private List<KeyFile> files;
    private T value;
    private String problem = "";
    private boolean problemIsLogged;

    /** Both functions throw {@link ConfigException} if a file is unusable, and so does this constructor. */
    WatchedFiles(Supplier<List<KeyFile>> read, Function<List<KeyFile>, T> make) {
        this.read = read;
        this.make = make;
        files = read.get();
        value = make.apply(files);
    }

    T value() {
        return value;
    }

    /** Rebuilds the value if the files have changed, and returns whether it did. Broken files leave the old value in place. */
    boolean reload() {
        try {
            List<KeyFile> now = read.get();
            boolean hasChanged = !now.equals(files);
            if (hasChanged) {
                value = make.apply(now);
                files = now;
            }
            problem = "";
            return hasChanged;
        } catch (ConfigException e) {
            tell(String.valueOf(e.getMessage()));
            return false;
        }
    }

    /** Only logs a problem that is seen twice, because files may be read while they are being replaced. */
    private void tell(String now) {
        if (!now.equals(problem)) {
            problem = now;
            problemIsLogged = false;
        } else if (!problemIsLogged) {
            problemIsLogged = true;
            LOG.log(Level.ERROR, "Failed to reload the TLS files, so the previous ones remain in use: {0}", now);
        }
    }
}
