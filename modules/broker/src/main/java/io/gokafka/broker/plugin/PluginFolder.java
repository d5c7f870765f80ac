package io.gokafka.broker.plugin;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.storage.StorageProvider;
import java.lang.module.Configuration;
import java.lang.module.FindException;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.lang.module.ResolutionException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A directory of jars (or exploded modules) that makes up one plugin, loaded as a child of the api's module layer. The layer is created on
 * first use, because scanning the jars slows down startup. A directory that fails to load stays marked as broken.
 */
final class PluginFolder implements PluginSource {
    /** Opening these directories on every search would slow down every startup. */
    private static final Set<String> SHIPPED = Set.of(
            "consensus-builtin",
            "consensus-jgroups",
            "objects-file",
            "objects-s3",
            "schema-formats",
            "storage-file",
            "storage-rocksdb",
            "transport-grpc",
            "transport-kafka");

    private final Path folder;
    private final Map<PluginKind, List<FoundPlugin>> found = new EnumMap<>(PluginKind.class);
    private @Nullable ModuleLayer layer;
    private @Nullable String problem;
    private boolean hasWarned;

    PluginFolder(Path folder) {
        this.folder = folder;
    }

    String name() {
        return folder.getFileName().toString();
    }

    /** Whether the directory ships with gokafka, in which case its name identifies its content. */
    boolean isShipped() {
        return SHIPPED.contains(name());
    }

    boolean isNamedFor(PluginKind kind) {
        return name().startsWith(kind.folderName(""));
    }

    @Override
    public String location() {
        return folder.toString();
    }

    @Override
    public synchronized List<FoundPlugin> plugins(PluginKind kind) {
        if (problem != null) {
            throw new ConfigException(problem);
        }
        try {
            ModuleLayer own = layer();
            return found.computeIfAbsent(
                    kind,
                    k -> PluginInstances.of(
                            k,
                            location(),
                            ServiceLoader.load(own, k.spi()),
                            type -> type.getModule().getLayer() == own));
        } catch (ConfigException e) {
            problem = Reasons.of(e);
            throw e;
        }
    }

    /** Logs at most one warning, for searches that skip this directory and continue. */
    synchronized void warnOnce(String warning) {
        if (!hasWarned) {
            hasWarned = true;
            System.getLogger(Plugins.class.getName()).log(System.Logger.Level.WARNING, "{0}", warning);
        }
    }

    /** Only a warning, because a directory without providers is not broken: it may contain only libraries. */
    void warnOfNoProvider(String what) {
        warnOnce("No jar in " + folder + " declares a " + what
                + ": list the provider in module-info.java or in META-INF/services");
    }

    private ModuleLayer layer() {
        ModuleLayer current = layer;
        if (current == null) {
            current = create();
            layer = current;
        }
        return current;
    }

    private ModuleLayer create() {
        try {
            ModuleLayer parent = parent();
            ModuleFinder all = ModuleFinder.of(folder);
            Set<String> roots = ownModules(all, parent);
            ModuleFinder finder = new Only(all, roots);
            // All modules are roots: automatic modules declare no dependencies, so the explicit modules that they use
            // would not be resolved.
            Configuration resolved = parent.configuration().resolve(finder, ModuleFinder.of(), roots);
            ModuleLayer.Controller controller = ModuleLayer.defineModulesWithOneLoader(
                    resolved, List.of(parent), StorageProvider.class.getClassLoader());
            enableNativeAccess(controller);
            return controller.layer();
        } catch (FindException | ResolutionException | LayerInstantiationException | SecurityException e) {
            throw new ConfigException("invalid plugin directory " + folder + ": " + Reasons.of(e)
                    + "; reinstall the plugin or remove the directory");
        }
    }

    private static ModuleLayer parent() {
        return Optional.ofNullable(StorageProvider.class.getModule().getLayer()).orElseGet(ModuleLayer::boot);
    }

    /**
     * The directory's modules, excluding those that gokafka already has. Otherwise an automatic module would read two with the same name.
     */
    private Set<String> ownModules(ModuleFinder all, ModuleLayer parent) {
        return all.findAll().stream()
                .map(reference -> reference.descriptor().name())
                .filter(name -> parent.findModule(name).isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Without this, the JVM warns about each native library (Netty, compression). Only code that has native access can grant it. */
    @SuppressWarnings("restricted")
    private static void enableNativeAccess(ModuleLayer.Controller controller) {
        if (PluginFolder.class.getModule().isNativeAccessEnabled()) {
            controller.layer().modules().forEach(controller::enableNativeAccess);
        }
    }

    /** A finder that exposes a subset of another finder's modules. */
    private record Only(ModuleFinder all, Set<String> names) implements ModuleFinder {
        @Override
        public Optional<ModuleReference> find(String name) {
            return names.contains(name) ? all.find(name) : Optional.empty();
        }

        @Override
        public Set<ModuleReference> findAll() {
            return all.findAll().stream()
                    .filter(reference -> names.contains(reference.descriptor().name()))
                    .collect(Collectors.toUnmodifiableSet());
        }
    }
}
