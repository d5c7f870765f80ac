package io.gokafka.broker.feature.links.source;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SourceContact;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceProvider;
import io.gokafka.api.source.SourceSettings;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.extension.LocalResources;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.broker.thread.Worker;
import io.gokafka.common.file.FileErrors;
import io.gokafka.common.request.AskForSourceSettings;
import io.gokafka.common.request.ShareSourceSettings;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Opens link sources on one broker. Thread-safe. */
public final class LinkSources {
    private static final System.Logger LOG = System.getLogger(LinkSources.class.getName());
    private static final String ID = "id";

    /** Flags in the metadata that the stored settings include a registry. */
    private static final String REGISTRY = "registry";

    private static final Duration LOOK = Duration.ofSeconds(5);
    private static final int MAX_CHARACTERS = 512 << 10;

    private final Kernel kernel;
    private final Function<String, SourceProvider> providers;
    private final SettingsFiles files;
    private final SettingsExchange exchange;
    private final UnusedSettings unused = new UnusedSettings();
    private final InstantSource clock;
    private final Worker job = Worker.of("link-secrets", LOOK, this::reconcile);

    private LinkSources(Kernel kernel, LocalResources resources, InstantSource clock) {
        this.kernel = kernel;
        this.providers = resources.sources();
        this.files = new SettingsFiles(resources.dataDirectory());
        this.exchange = new SettingsExchange(kernel, files);
        this.clock = clock;
    }

    /** Adds the permission rules for the requests with which brokers exchange settings. */
    public static void addRules(FeatureRules rules) {
        rules.add(
                ShareSourceSettings.class, (request, who) -> who.mustBeBroker().ask(request));
        rules.add(
                AskForSourceSettings.class, (request, who) -> who.mustBeBroker().ask(request));
    }

    /** Adds the handlers for those requests, and the job that fetches missing settings and deletes unused ones. */
    public static LinkSources install(FeatureContext context) {
        LocalResources resources = context.find(LocalResources.class).orElseThrow();
        LinkSources sources = new LinkSources(context.kernel(), resources, BrokerClock.steady());
        context.requests().addBlocking(ShareSourceSettings.class, sources.exchange::receive);
        context.requests().addBlocking(AskForSourceSettings.class, sources.exchange::supply);
        context.addJob(sources.job);
        // The job must see every link, or the settings of a short-lived one would linger for the grace period.
        context.kernel().metadata().onChange(image -> {
            if (!LinksImage.of(image).links().isEmpty()) {
                sources.job.wake();
            }
        });
        return sources;
    }

    /**
     * Opens a source that no link uses yet. The caller closes it.
     *
     * @throws ConfigException if the plugin is missing or rejects a setting
     */
    public Source open(List<HostPort> addresses, SourceSettings settings) {
        if (addresses.isEmpty()) {
            throw new ConfigException("no source address: specify one of its brokers, such as kafka1:9092");
        }
        long size = settings.values().entrySet().stream()
                .mapToLong(
                        each -> (long) each.getKey().length() + each.getValue().length())
                .sum();
        if (size > MAX_CHARACTERS) {
            throw new ConfigException("the source's settings are " + size + " characters long, but the maximum is "
                    + MAX_CHARACTERS + ": use a truststore with fewer certificates");
        }
        return open(settings.plugin(), addresses, settings);
    }

    /** The registry's settings are not passed to the plugin. */
    private Source open(String plugin, List<HostPort> addresses, SourceSettings settings) {
        Optional<RestRegistry> registry = RestRegistry.of(ofRegistry(settings.values(), true));
        Source cluster =
                providers.apply(plugin).open(addresses, new SourceSettings(ofRegistry(settings.values(), false)));
        return registry.<Source>map(named -> new SourceWithRegistry(cluster, named))
                .orElse(cluster);
    }

    private static Map<String, String> ofRegistry(Map<String, String> settings, boolean wanted) {
        Map<String, String> chosen = new HashMap<>(settings);
        chosen.keySet().removeIf(name -> name.startsWith(SourceContact.REGISTRY_PREFIX) != wanted);
        return chosen;
    }

    /**
     * Fills in whichever half of a change the operator omitted, the cluster or its registry. Credentials are never sent to a different
     * address.
     *
     * @throws SourceException.NoAnswer if the change needs the link's settings and this broker does not have them
     */
    public SourceContact completed(SourceContact change, LinkSource old) {
        boolean namesRegistry = change.settings().containsKey(SourceContact.REGISTRY_URL);
        boolean keepsCluster = namesRegistry && change.addresses().isEmpty();
        boolean keepsRegistry = !namesRegistry && old.settings().containsKey(REGISTRY);
        if (!keepsCluster && !keepsRegistry) {
            return change;
        }
        Map<String, String> before =
                idOf(old).map(id -> stored(id).values()).orElse(Map.of(SourceSettings.PLUGIN, old.provider()));
        Map<String, String> settings = ofRegistry(keepsCluster ? before : change.settings(), false);
        settings.putAll(ofRegistry(keepsRegistry ? before : change.settings(), true));
        return new SourceContact(keepsCluster ? old.addresses() : change.addresses(), settings);
    }

    /**
     * Opens a link's source. The caller closes it.
     *
     * @throws SourceException.NoAnswer if this broker does not have the link's settings or plugin
     */
    public Source open(LinkSource source) {
        SourceSettings settings = idOf(source).map(this::stored).orElse(SourceSettings.NONE);
        try {
            return open(source.provider(), source.addresses(), settings);
        } catch (ConfigException e) {
            throw new SourceException.NoAnswer(
                    "broker '" + kernel.self() + "' cannot read from the source: " + e.getMessage());
        }
    }

    /**
     * Stores settings durably on a majority of the brokers. Call it before proposing the link's record.
     *
     * @param settings validated by {@link #open(List, SourceSettings)}
     * @return the source as the record describes it, without secrets
     * @throws RequestException if no majority stored the settings
     */
    public LinkSource store(List<HostPort> addresses, SourceSettings settings, String clusterId)
            throws InterruptedException {
        if (settings.values().keySet().stream().allMatch(SourceSettings.PLUGIN::equals)) {
            return new LinkSource(settings.plugin(), addresses, Map.of(), clusterId);
        }
        UUID id = UUID.randomUUID();
        exchange.spread(id, settings);
        Map<String, String> known = new HashMap<>(Map.of(ID, id.toString()));
        if (!settings.values().getOrDefault(SourceContact.REGISTRY_URL, "").isEmpty()) {
            known.put(REGISTRY, "");
        }
        return new LinkSource(settings.plugin(), addresses, known, clusterId);
    }

    private SourceSettings stored(UUID id) {
        try {
            return files.read(id).orElseThrow(() -> {
                job.wake();
                return new SourceException.NoAnswer("broker '" + kernel.self()
                        + "' does not have the source's settings and is requesting them from the other brokers. If none has them,"
                        + " provide them again with 'gokafka links alter --source-config'");
            });
        } catch (IOException e) {
            throw new SourceException.NoAnswer(
                    "broker '" + kernel.self() + "' cannot read the source's settings: " + FileErrors.explain(e));
        }
    }

    private void reconcile() throws InterruptedException {
        boolean isCurrent = kernel.metadata().isFreshSinceStart();
        Set<UUID> named = LinksImage.of(kernel.metadata().image()).links().values().stream()
                .flatMap(link -> idOf(link.source()).stream())
                .collect(Collectors.toSet());
        if (!isCurrent) {
            unused.noteNamed(named);
            return;
        }
        try {
            for (UUID id : named) {
                if (files.read(id).isEmpty()) {
                    exchange.obtain(id);
                }
            }
            for (UUID id : unused.find(files.ids(), named, clock.instant())) {
                files.delete(id);
            }
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Cannot use directory {0}: {1}", SettingsFiles.FOLDER, FileErrors.explain(e));
        }
    }

    private static Optional<UUID> idOf(LinkSource source) {
        return Optional.ofNullable(source.settings().get(ID)).map(UUID::fromString);
    }
}
