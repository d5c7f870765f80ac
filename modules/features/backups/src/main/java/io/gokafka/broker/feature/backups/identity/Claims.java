package io.gokafka.broker.feature.backups.identity;

import io.gokafka.api.BrokerId;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.broker.feature.backups.store.Archive;
import io.gokafka.common.request.FindObject;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads and writes a store's claim and probes. Keys are overwritten, never deleted. The methods block. */
public record Claims(ObjectStore store) {
    private static final String STAMP = "identity";

    /** The key of the owner's cluster ID, which is the only claim in a store that was never stamped. */
    public static final String CLUSTER = "cluster";

    private static final String MANIFESTS = "points/";
    private static final String BROKERS = "brokers/";
    private static final Pattern FINDABLE =
            Pattern.compile("(" + BROKERS + "|" + MANIFESTS + ")[\\w-]{1,64}|" + CLUSTER);
    private static final int MAX_BYTES = 1024;

    /** Rereading tells corruption in transit from corruption in the store. */
    private static final int READS = 3;

    /** The claims in an open store. */
    public static Claims in(Archive archive) {
        return new Claims(archive.objects());
    }

    Claim readClaim(String ownCluster) throws InterruptedException {
        Optional<String> text = read(STAMP, each -> Stamp.parse(each).isPresent());
        Optional<Stamp> stamp = text.flatMap(Stamp::parse);
        if (stamp.isPresent()) {
            return new Claim.Of(stamp.get().cluster(), stamp, false);
        }
        return read(CLUSTER, line(ownCluster)::equals)
                .<Claim>map(owner -> new Claim.Of(owner.strip(), stamp, text.isPresent()))
                .orElseGet(Claim.None::new);
    }

    /** The caller must read the claim afterward, because another cluster may have won the race. */
    void claimIfFree(String cluster) throws InterruptedException {
        var _ = store.putIfAbsent(CLUSTER, StandardCharsets.UTF_8.encode(line(cluster)));
    }

    void setOwner(String cluster) throws InterruptedException {
        if (!has(CLUSTER, line(cluster))) {
            store.put(CLUSTER, StandardCharsets.UTF_8.encode(line(cluster)));
        }
    }

    void write(Stamp stamp) throws InterruptedException {
        store.put(STAMP, StandardCharsets.UTF_8.encode(stamp.text()));
    }

    /** Writes content that no copy of the store can have, and returns the request with which other brokers look for it. */
    FindObject writeProbe(BrokerId broker) throws InterruptedException {
        String key = BROKERS + UUID.nameUUIDFromBytes(broker.value().getBytes(StandardCharsets.UTF_8));
        String content = line(broker.value() + " " + UUID.randomUUID());
        store.put(key, StandardCharsets.UTF_8.encode(content));
        return new FindObject("", key, content);
    }

    /** Whether the store has this probe, manifest or claim. */
    public boolean has(FindObject wanted) throws InterruptedException {
        return FINDABLE.matcher(wanted.key()).matches()
                && (wanted.content().isEmpty()
                        ? store.read(wanted.key(), 0, 1).isPresent()
                        : has(wanted.key(), wanted.content()));
    }

    private boolean has(String key, String content) throws InterruptedException {
        return read(key, content::equals).equals(Optional.of(content));
    }

    boolean hasBackups() throws InterruptedException {
        AtomicBoolean found = new AtomicBoolean();
        store.list(MANIFESTS, _ -> found.set(true));
        return found.get();
    }

    private Optional<String> read(String key, Predicate<String> isExpected) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            Optional<String> text = store.read(key, 0, MAX_BYTES)
                    .map(bytes -> StandardCharsets.UTF_8.decode(bytes).toString());
            if (text.isEmpty() || isExpected.test(text.get()) || attempt == READS) {
                return text;
            }
        }
    }

    private static String line(String text) {
        return text + "\n";
    }
}
