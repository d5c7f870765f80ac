package io.gokafka.transport.kafka.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * What has to be done when one connection has closed. The broker must do without a cleanup, because only the latest hundred are kept.
 *
 * <p>Safe for use by several threads.
 */
public final class Cleanups {
    private static final int MAX = 100;

    private final SequencedMap<Object, Runnable> byKey = new LinkedHashMap<>();

    /** Adds a cleanup, in place of an earlier one with an equal key. The cleanup may block for a short while. */
    public synchronized void add(Object key, Runnable cleanup) {
        byKey.putLast(key, cleanup);
        if (byKey.size() > MAX) {
            byKey.pollFirstEntry();
        }
    }

    /** Takes a cleanup back. */
    public synchronized void remove(Object key) {
        byKey.remove(key);
    }

    /** Runs all cleanups, once the connection's last request was handed to its API. */
    public void run() {
        takeAll().forEach(Runnable::run);
    }

    private synchronized List<Runnable> takeAll() {
        List<Runnable> all = List.copyOf(byKey.values());
        byKey.clear();
        return all;
    }
}
