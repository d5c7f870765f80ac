package io.gokafka.api.schema;

import io.gokafka.api.config.ConfigException;
import java.util.List;
import java.util.ServiceLoader;
import java.util.function.Supplier;

/** The installed schema formats, by name. Plugins are not loaded until the first method call. Thread-safe. */
public final class SchemaFormats {
    private final Supplier<List<SchemaFormat>> installed;

    private SchemaFormats(Supplier<List<SchemaFormat>> installed) {
        this.installed = installed;
    }

    /**
     * Gets the formats from a supplier.
     *
     * @param installed called on every lookup, so it should cache what it loads. It throws {@link ConfigException} for a broken plugin
     */
    public static SchemaFormats of(Supplier<List<SchemaFormat>> installed) {
        return new SchemaFormats(installed);
    }

    /**
     * The formats on the class path or module path of an application. Brokers and commands load them from their plugin directories instead.
     */
    public static SchemaFormats onClassPath() {
        return of(() -> ServiceLoader.load(SchemaFormat.class, SchemaFormat.class.getClassLoader()).stream()
                .map(ServiceLoader.Provider::get)
                .toList());
    }

    /**
     * The names of the formats, sorted.
     *
     * @throws SchemaException.UnknownFormat when a plugin is broken
     */
    public List<String> names() {
        return load().stream().map(SchemaFormat::name).sorted().distinct().toList();
    }

    /**
     * Looks up a format by its case-sensitive name, such as {@link SchemaFormat#AVRO}.
     *
     * @throws SchemaException.UnknownFormat if no plugin or more than one has the name, or a plugin is broken
     */
    public SchemaFormat get(String name) {
        List<SchemaFormat> found =
                load().stream().filter(format -> format.name().equals(name)).toList();
        if (found.size() == 1) {
            return found.getFirst();
        }
        if (found.size() > 1) {
            throw new SchemaException.UnknownFormat(
                    found.size() + " plugins provide schema type " + name + ": remove all but one");
        }
        List<String> names = names();
        throw new SchemaException.UnknownFormat(
                "there is no schema type '" + name + "'; "
                        + (names.isEmpty()
                                ? "the schema-formats plugin is not installed"
                                : "available: " + String.join(", ", names)
                                        + ". For other types, install the plugin for both the brokers and the CLI, in plugins/ or plugin-dirs (GOKAFKA_PLUGIN_DIRS)"));
    }

    private List<SchemaFormat> load() {
        try {
            return installed.get();
        } catch (ConfigException e) {
            throw new SchemaException.UnknownFormat("cannot load the schema formats: " + e.getMessage());
        }
    }
}
