package io.gokafka.api.objects;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.net.URI;
import java.util.List;

/**
 * A kind of object store. The plugin's folder is named {@code objects-NAME}.
 *
 * <p><b>Lifecycle.</b> A broker loads the plugin when a setting or a request names it. <b>Threading.</b> Safe for use by several threads.
 */
public interface ObjectStoreProvider {
    /** The scheme of the stores' URLs, such as {@code s3}. */
    String name();

    /** The plugin's settings, whose names begin with {@code object-store.NAME.}. Clients can read settings, so no setting holds a secret. */
    List<ConfigKey<?>> settings();

    /**
     * Opens a store. Contacts no server, and creates nothing.
     *
     * @param location has this plugin's scheme, and no user, query or fragment
     * @throws io.gokafka.api.config.ConfigException when the location or the settings cannot be used
     */
    ObjectStore open(URI location, Settings settings);
}
