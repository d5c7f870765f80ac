package io.gokafka.broker.extension;

import io.gokafka.api.objects.ObjectStore;
import java.net.URI;

/** Opens object stores by their plugins. The kernel provides this. Safe for use by several threads. */
public interface ObjectStores {
    /** Opens a store, which the caller closes. Throws a {@code ConfigException} when no plugin has the URL's scheme, or the plugin refuses. */
    ObjectStore open(URI location);
}
