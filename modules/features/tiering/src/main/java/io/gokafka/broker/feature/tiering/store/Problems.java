package io.gokafka.broker.feature.tiering.store;

import io.gokafka.api.BrokerId;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.tier.TierLog;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The latest failure of each kind of work in each partition. A failure is logged at most once a minute, unless its text changes.
 *
 * <p>Threading: thread-safe.
 */
public final class Problems {
    private static final System.Logger LOG = System.getLogger(Problems.class.getName());

    /** A failure that does not recur is forgotten after this long. */
    private static final Duration REMEMBERED = Duration.ofMinutes(5);

    private static final Duration LOG_PAUSE = Duration.ofMinutes(1);
    private static final int MAX_LINES = 20;

    /** The kinds of work, each as the subject of a sentence. */
    public enum Work {
        /** Uploads, and maintenance of the list and the disk. */
        UPLOAD("Uploading to tiered storage"),
        /** Downloads for readers. */
        READ("Reading from tiered storage"),
        /** The deletion of unlisted objects. */
        DELETION("Deleting tiered objects");

        private final String subject;

        Work(String subject) {
            this.subject = subject;
        }
    }

    private record Key(Work work, TierLog log) {}

    private record Failure(String text, String part, long at) {}

    private final Map<Key, Failure> failures = new LinkedHashMap<>();
    private final Set<String> logged = new HashSet<>();
    private long loggedSince = System.nanoTime();

    /** Starts with no failures. */
    public Problems() {}

    /** Records a failure. {@code part} identifies what failed, and only a success of the same part clears it. */
    public synchronized void failed(Work work, TierLog log, String part, String message) {
        String text = Printable.message(message);
        failures.put(new Key(work, log), new Failure(text, part, System.nanoTime()));
        if (System.nanoTime() - loggedSince > LOG_PAUSE.toNanos()) {
            logged.clear();
            loggedSince = System.nanoTime();
            forgetOld();
        }
        if (logged.size() < MAX_LINES && logged.add(text)) {
            LOG.log(Level.WARNING, "{0} failed: {1}", work.subject, text);
        }
    }

    /** Records a success. */
    public synchronized void succeeded(Work work, TierLog log, String part) {
        failures.computeIfPresent(
                new Key(work, log), (_, failure) -> failure.part().equals(part) ? null : failure);
    }

    /** Why a partition's uploads or reads are failing, or empty if they work. */
    public synchronized String of(TierLog log) {
        return Stream.of(Work.UPLOAD, Work.READ)
                .map(work -> failures.get(new Key(work, log)))
                .filter(failure -> failure != null && !isOld(failure))
                .map(Failure::text)
                .findFirst()
                .orElse("");
    }

    /** Whether this is the latest failure of this kind of work in the partition. */
    public synchronized boolean knows(Work work, TierLog log, BadObjectException failure) {
        Failure latest = failures.get(new Key(work, log));
        return latest != null && latest.text().equals(Printable.message(String.valueOf(failure.getMessage())));
    }

    /** One sentence for each kind of work that is failing on a broker. */
    public synchronized List<String> attention(BrokerId broker) {
        forgetOld();
        Map<Work, String> first = new TreeMap<>();
        failures.forEach((key, failure) -> first.putIfAbsent(key.work(), failure.text()));
        return first.entrySet().stream()
                .map(each -> each.getKey().subject + " is failing on broker " + broker + ": "
                        + each.getValue().replaceFirst("\\.?$", "."))
                .toList();
    }

    private void forgetOld() {
        failures.values().removeIf(Problems::isOld);
    }

    private static boolean isOld(Failure failure) {
        return System.nanoTime() - failure.at() > REMEMBERED.toNanos();
    }
}
