package io.gokafka.broker.feature.backups.store;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.broker.extension.ObjectStores;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.ReentrantLock;

/** The object stores that a broker has open, and the memory budget for their transfers. Thread-safe. */
public final class Archives implements AutoCloseable {
    private static final int MAX_OTHERS = 8;
    private static final int MAX_URL = 1_000;

    /** A blocking operation on a store. */
    public interface Work<T> {
        /** Throws {@link ObjectStoreException} when the store fails. */
        T run() throws InterruptedException;
    }

    private final ObjectStores plugins;
    private final String ownUrl;
    private final Limits limits;
    private final Semaphore transfers;
    private final MemoryBudget memory;
    private final ReentrantLock lock = new ReentrantLock();

    /** Keyed by URL, in least recently used order. */
    private final Map<String, Archive> open = new LinkedHashMap<>(16, 0.75f, true);

    /** Opens no store yet. {@code ownUrl} is empty if the broker has none. */
    public Archives(ObjectStores plugins, String ownUrl, Limits limits) {
        this.plugins = plugins;
        this.ownUrl = ownUrl;
        this.limits = limits;
        this.transfers = new Semaphore(limits.transferBytes(), true);
        this.memory = MemoryAccount.HEAP.pooled("backups", limits.transferBytes());
    }

    /**
     * Normalizes a store URL for comparison. Throws {@link IllegalArgumentException} without quoting the URL, which may contain a secret.
     */
    public static String normalized(String url) {
        try {
            URI location = new URI(url.strip());
            if (url.length() <= MAX_URL
                    && location.isAbsolute()
                    && !location.isOpaque()
                    && !url.contains("@")
                    && location.getQuery() == null
                    && location.getFragment() == null) {
                String path = location.normalize().getRawPath().replaceAll("/+$", "");
                return location.getScheme() + "://" + Objects.requireNonNullElse(location.getRawAuthority(), "")
                        + (path.isEmpty() && location.getRawAuthority() == null ? "/" : path);
            }
        } catch (URISyntaxException _) {
            // Rejected below.
        }
        throw new IllegalArgumentException(
                "an object store URL must be s3://BUCKET/PREFIX or file:///DIRECTORY, with no spaces, credentials or query string");
    }

    /** Whether this broker has a store of its own. */
    public boolean hasOwn() {
        return !ownUrl.isEmpty();
    }

    /** The limits of this broker. */
    public Limits limits() {
        return limits;
    }

    /** Opens the broker's own store, if any, so that a bad setting fails startup. Throws {@link ConfigException}. */
    public void openOwn() {
        if (!ownUrl.isEmpty()) {
            open.put(ownUrl, new Archive(plugins.open(URI.create(ownUrl)), ownUrl, limits));
        }
    }

    /** This broker's own store. */
    public Archive own() throws InterruptedException {
        return of("");
    }

    /** The store at a normalized URL, or the broker's own if the URL is empty. Throws {@link ObjectStoreException}. */
    public Archive of(String url) throws InterruptedException {
        String wanted = url.isEmpty() ? ownUrl : url;
        if (wanted.isEmpty()) {
            throw ObjectStoreException.refused(
                    "no object store is configured: set object-store to s3://BUCKET/PREFIX or file:///DIRECTORY on every broker");
        }
        lock.lockInterruptibly();
        try {
            Archive archive =
                    open.computeIfAbsent(wanted, _ -> new Archive(plugins.open(URI.create(wanted)), wanted, limits));
            if (open.size() > MAX_OTHERS + 1) {
                open.keySet().stream()
                        .filter(each -> !each.equals(ownUrl))
                        .findFirst()
                        .map(open::remove)
                        .ifPresent(Archive::close);
            }
            return archive;
        } catch (ConfigException e) {
            throw ObjectStoreException.refused(String.valueOf(e.getMessage()));
        } finally {
            lock.unlock();
        }
    }

    /** Waits for memory and runs a transfer. One that needs the whole budget or more runs alone. */
    public <T> T transfer(long bytes, Work<T> transfer) throws InterruptedException {
        int taken = Math.clamp(bytes, 0, limits.transferBytes());
        transfers.acquire(taken);
        // A transfer waits for its turn without a timeout. Other readers get less memory while it runs.
        try (var _ = memory.forceReserve(bytes)) {
            return transfer.run();
        } finally {
            transfers.release(taken);
        }
    }

    @Override
    public void close() {
        lock.lock();
        try {
            open.values().forEach(Archive::close);
            open.clear();
        } finally {
            lock.unlock();
        }
    }
}
