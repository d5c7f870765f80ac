package io.gokafka.broker.feature.backups.identity;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.backups.metadata.BackupRecord.StoreSet;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Keeps the metadata leader's stamp in the store. Thread-safe; blocks. */
final class Stamper {
    /** How many check intervals a second copy gets to overwrite a stamp. */
    private static final int CHECKS_TO_ANSWER = 3;

    private static final Duration SLACK = Duration.ofSeconds(1);

    /**
     * A period in which every stamp in the store has had the same token.
     *
     * @param since on the monotonic clock
     * @param isSettled whether a second copy would have overwritten the stamp by now
     */
    private record Tenure(long term, UUID token, long since, boolean isSettled) {}

    private interface Step {
        void run(Finding found) throws InterruptedException;
    }

    private final StoreReader reader;
    private final ClusterCaller cluster;
    private final Supplier<Duration> checkInterval;
    private final ReentrantLock lock = new ReentrantLock(true);
    private volatile Optional<Tenure> tenure = Optional.empty();

    Stamper(StoreReader reader, Supplier<Duration> checkInterval) {
        this.reader = reader;
        this.cluster = reader.cluster();
        this.checkInterval = checkInterval;
    }

    /** Whether the store has this leader's stamp, and a second copy would have overwritten it by now. */
    boolean isSettled(Finding found) {
        return tenureIn(found).filter(Tenure::isSettled).isPresent();
    }

    private Optional<Tenure> tenureIn(Finding found) {
        return tenure.filter(own -> own.term() == cluster.term()
                && found.kind() == Finding.Kind.OWN
                && found.isKnownStore()
                && found.claim().stamp().orElseThrow().token().equals(own.token()));
    }

    /**
     * Stamps the cluster's own store unless it already has this leader's stamp, and returns the resulting state.
     *
     * @param advances whether to stamp regardless, so that any earlier copy of the disks is detected when it starts
     */
    Finding keep(boolean advances) throws InterruptedException {
        long begun = System.nanoTime();
        return withFinding(found -> {
            Optional<Tenure> own = tenureIn(found);
            if (found.kind() == Finding.Kind.AHEAD) {
                begin(found, StoreSet.Use.SHARED, false);
            } else if (own.isPresent() && advances) {
                stamp(found, own.get().token(), found.use());
            } else if (own.isPresent()) {
                settleIfDue(found.known().orElseThrow(), own.get(), begun);
            } else if (found.kind() == Finding.Kind.OWN) {
                begin(found, found.use(), false);
            }
        });
    }

    /** An unclaimed store has nothing that a second copy could need, so the first stamp is settled immediately. */
    Finding claimFree() throws InterruptedException {
        return withFinding(found -> {
            if (found.kind() == Finding.Kind.FREE) {
                reader.claims().claimIfFree(found.cluster());
                Finding claimed = reader.read();
                if (claimed.kind() == Finding.Kind.OWN) {
                    begin(claimed, claimed.use(), claimed.claim().stamp().isEmpty());
                }
            }
        });
    }

    /**
     * Stamps the store at an operator's request, provided that it has not changed since it was checked. A running second copy overwrites
     * this stamp too.
     */
    Finding force(Finding checked, StoreSet.Use use) throws InterruptedException {
        return withFinding(found -> {
            if (!found.problem().equals(checked.problem())) {
                throw ObjectStoreException.unavailable(found.url() + " was modified concurrently; try again");
            }
            begin(found, use, false);
        });
    }

    private Finding withFinding(Step step) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            Finding found = reader.read();
            step.run(found);
            return found.known().equals(reader.knownIn(cluster.image())) && found.kind() != Finding.Kind.FREE
                    ? found
                    : reader.read();
        } catch (ObjectStoreException e) {
            // A second copy cannot respond while the store is failing.
            tenure = tenure.map(own -> new Tenure(own.term(), own.token(), System.nanoTime(), own.isSettled()));
            throw e;
        } finally {
            lock.unlock();
        }
    }

    private void begin(Finding found, StoreSet.Use use, boolean isSettled) throws InterruptedException {
        long term = cluster.term();
        UUID token = UUID.randomUUID();
        tenure = Optional.empty();
        stamp(found, token, use);
        reader.claims().setOwner(found.cluster());
        tenure = Optional.of(new Tenure(term, token, System.nanoTime(), isSettled));
    }

    private void stamp(Finding found, UUID token, StoreSet.Use use) throws InterruptedException {
        Optional<StoreSet> known = found.known();
        Stamp present = found.claim().stamp().orElseGet(() -> Stamp.first(found.cluster(), found.url(), known));
        if (found.claim().stamp().isEmpty()) {
            reader.claims().write(present); // the metadata must never record an ID that no store has
        }
        long othersCheck = Math.max(
                known.map(StoreSet::checkMillis).orElse(0L), present.isAheadOf(known) ? present.checkMillis() : 0);
        StoreSet next = new StoreSet(
                present.store(),
                found.cluster(),
                found.url(),
                Math.max(present.number(), known.map(StoreSet::number).orElse(0L)) + 1,
                token,
                Math.max(othersCheck, checkInterval.get().toMillis()),
                use,
                false);
        commit(known, next);
        reader.claims().write(Stamp.of(next));
    }

    private void settleIfDue(StoreSet known, Tenure own, long readAt) throws InterruptedException {
        Duration wait = Duration.ofMillis(known.checkMillis())
                .multipliedBy(CHECKS_TO_ANSWER)
                .plus(SLACK);
        if (own.isSettled() || readAt - own.since() < wait.toNanos()) {
            return;
        }
        StoreSet next = known.with(
                checkInterval.get().toMillis(),
                known.use() == StoreSet.Use.SHARED ? StoreSet.Use.HELD : known.use(),
                known.isPartlyLost());
        if (!next.equals(known)) {
            commit(Optional.of(known), next);
        }
        tenure = Optional.of(new Tenure(own.term(), own.token(), own.since(), true));
    }

    /** Commits only if the store was checked against the latest stamp. Otherwise a later leader's stamp would look like a second copy's. */
    private void commit(Optional<StoreSet> known, StoreSet next) throws InterruptedException {
        cluster.change(image -> {
            Optional<StoreSet> latest = reader.knownIn(image);
            if (!latest.map(Stamp::of).equals(known.map(Stamp::of))) {
                throw new RequestException(
                        ErrorCode.UNAVAILABLE, "the metadata has a newer stamp for the object store");
            }
            return List.of(next.with(
                    next.checkMillis(),
                    next.use(),
                    latest.filter(StoreSet::isPartlyLost).isPresent()));
        });
    }
}
