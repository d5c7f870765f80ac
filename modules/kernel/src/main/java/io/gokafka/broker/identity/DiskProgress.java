package io.gokafka.broker.identity;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.BrokerReport.DiskMark;
import io.gokafka.broker.datadir.Identity;
import io.gokafka.broker.datadir.ProgressFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How far this broker's disk has come, and how far this broker has seen the other members' disks come. Other brokers are told only marks that are
 * durable, so a crash never looks like a disk that went back in time.
 *
 * <p>Threading: {@link #advance} is for one thread at a time. The other methods are for any thread, and never wait for the disk.
 */
public final class DiskProgress {
    private final ProgressFile file;
    private final UUID process = UUID.randomUUID();
    private final long createdAt;
    private final Map<BrokerId, DiskMark> seen = new ConcurrentHashMap<>();
    private volatile Map<BrokerId, HostPort> addresses;
    private volatile DiskHistory history;
    private final Set<BrokerId> lastCopies = ConcurrentHashMap.newKeySet();

    /**
     * Reads the directory, and changes nothing.
     *
     * @param createdAt for a directory without a {@link ProgressFile}; see {@link io.gokafka.api.request.BrokerReport#createdAt}
     */
    public DiskProgress(Path directory, Identity identity, long createdAt) {
        file = new ProgressFile(directory, identity.clusterId());
        ProgressFile.Content stored = file.read()
                .filter(content -> content.history().stream()
                        .allMatch(mark -> mark.directory().equals(identity.directory())))
                .orElseGet(() -> new ProgressFile.Content(createdAt, List.of(), Map.of(), Map.of(), Set.of()));
        this.createdAt = stored.createdAt();
        history = new DiskHistory(identity.directory(), stored.history());
        addresses = stored.addresses();
        seen.putAll(stored.seen());
        lastCopies.addAll(stored.lastCopies());
    }

    /** Identifies this start of the broker. */
    public UUID process() {
        return process;
    }

    /** See {@link io.gokafka.api.request.BrokerReport#createdAt}. */
    public long createdAt() {
        return createdAt;
    }

    /** This disk's history. */
    public DiskHistory history() {
        return history;
    }

    /** Where the members take requests, as last known. */
    public Map<BrokerId, HostPort> addresses() {
        return addresses;
    }

    /** The latest mark of another member's disk. */
    public Optional<DiskMark> seenOf(BrokerId member) {
        return Optional.ofNullable(seen.get(member));
    }

    /** The latest marks of the other members' disks, as they are now. */
    public Map<BrokerId, DiskMark> seen() {
        return Map.copyOf(seen);
    }

    /** The member that takes requests at an address. */
    public Optional<BrokerId> memberAt(HostPort address) {
        return addresses.entrySet().stream()
                .filter(member -> member.getValue().equals(address))
                .map(Map.Entry::getKey)
                .min(Comparator.naturalOrder());
    }

    /** See {@link ProgressFile.Content#lastCopies}. Changes of the set are stored with the next step. */
    public Set<BrokerId> lastCopies() {
        return lastCopies;
    }

    /** Replaces the members. */
    public void members(Map<BrokerId, HostPort> now) {
        addresses = Map.copyOf(now);
        seen.keySet().retainAll(now.keySet());
        lastCopies.retainAll(now.keySet());
    }

    /** Notes how far a member's disk has come. The evidence against a disk that went back stays. */
    public void saw(BrokerId member, DiskHistory theirs) {
        if (!theirs.marks().isEmpty()) {
            seen.merge(member, theirs.marks().getLast(), (before, now) -> theirs.lacks(before) ? before : now);
        }
    }

    /** An operator accepts this disk as it is, and the other members' disks as they are. Before the first {@link #advance}. */
    public void forgive(long nowMillis) {
        history = history.beginAnew(process, nowMillis);
        seen.clear();
    }

    /**
     * Stores one more step; durable when it returns. Only for a process that is admitted.
     *
     * @param onSync is run whenever the disk has answered
     */
    public void advance(Runnable onSync) throws IOException {
        DiskHistory next = history.advance(process);
        file.write(new ProgressFile.Content(createdAt, next.marks(), seen, addresses, lastCopies), onSync);
        history = next;
    }
}
