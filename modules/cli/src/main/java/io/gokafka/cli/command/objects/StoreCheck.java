package io.gokafka.cli.command.objects;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Tries each call that a broker makes to an object store. It writes only one object, under a prefix that no broker reads. Single use, and
 * not thread-safe.
 */
final class StoreCheck {
    private static final String SCRATCH = "checks/";

    // These two keys are part of the released backup format.
    private static final String BACKUPS = "points/";
    private static final String CLAIM = "cluster";

    private static final String FIRST = "written by 'gokafka object-store check'";
    private static final String SECOND = FIRST + "; may be deleted";

    enum Result {
        OK,
        WARNING,
        FAILED,
        SKIPPED;

        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Finding(String check, Result result, String detail) {}

    private interface Step {
        /** Returns what the step observed. Throws {@link ObjectStoreException}. */
        String run() throws InterruptedException;
    }

    private final ObjectStore store;
    private final String key;
    private final List<Finding> findings = new ArrayList<>();

    /** Skips the remaining steps, each of which would wait for its own timeout. */
    private boolean isDown;

    StoreCheck(ObjectStore store, UUID id) {
        this.store = store;
        this.key = SCRATCH + id;
    }

    List<Finding> run(boolean isReadOnly) throws InterruptedException {
        boolean lists = step("list", true, this::countBackups);
        step("read", true, () -> readClaim(isReadOnly));
        boolean findsMissing = step("missing object", true, this::readMissing);
        if (!isReadOnly) {
            boolean writes = step("write", true, () -> write(findsMissing));
            boolean reads = step("read back", writes, () -> readBack(FIRST));
            step("list new object", writes && lists, this::listNew);
            if (step("replace", reads, this::replace) && lists) {
                findRisks();
            }
            if (writes) {
                delete(findsMissing);
            } else {
                findings.add(new Finding("delete", Result.SKIPPED, ""));
            }
        }
        return List.copyOf(findings);
    }

    private boolean step(String name, boolean isPossible, Step step) throws InterruptedException {
        if (isDown || !isPossible) {
            findings.add(new Finding(name, Result.SKIPPED, ""));
            return false;
        }
        try {
            findings.add(new Finding(name, Result.OK, step.run()));
            return true;
        } catch (ObjectStoreException e) {
            isDown = e.mayPass();
            findings.add(new Finding(name, Result.FAILED, String.valueOf(e.getMessage())));
            return false;
        }
    }

    private String countBackups() throws InterruptedException {
        AtomicLong count = new AtomicLong();
        store.list(BACKUPS, _ -> count.incrementAndGet());
        return count + (count.get() == 1 ? " backup" : " backups");
    }

    private String readClaim(boolean isReadOnly) throws InterruptedException {
        boolean isClaimed = store.read(CLAIM, 0, 1).isPresent();
        require(isClaimed || !isReadOnly, "no cluster has claimed this store; check the URL");
        return (isClaimed ? "a" : "no") + " cluster has claimed this store";
    }

    private String readMissing() throws InterruptedException {
        require(store.read(key, 0, 1).isEmpty(), "the store returned an object that was never written");
        return "";
    }

    /** A conditional write requires read permission. Without it, a plain write still shows whether write permission is missing too. */
    private String write(boolean findsMissing) throws InterruptedException {
        if (findsMissing) {
            require(store.putIfAbsent(key, bytes(FIRST)), "the store did not save a new object");
        } else {
            store.put(key, bytes(FIRST));
        }
        return "";
    }

    private String readBack(String written) throws InterruptedException {
        require(
                store.read(key, 1, SECOND.length()).equals(Optional.of(bytes(written.substring(1)))),
                "a read did not return the latest write; remove any cache in front of the store");
        return "";
    }

    private String listNew() throws InterruptedException {
        ObjectStore.Listed written = new ObjectStore.Listed(key, FIRST.length());
        AtomicBoolean isListed = new AtomicBoolean();
        store.list(SCRATCH, object -> isListed.compareAndSet(false, object.equals(written)));
        require(
                isListed.get(),
                "a newly written object is missing from the listing; use a store with consistent listings");
        return "";
    }

    private String replace() throws InterruptedException {
        store.put(key, bytes(SECOND));
        return readBack(SECOND);
    }

    private void findRisks() throws InterruptedException {
        try {
            store.findRisks(key).forEach(risk -> findings.add(new Finding("risk", Result.WARNING, risk)));
        } catch (ObjectStoreException e) {
            findings.add(new Finding("risk", Result.FAILED, String.valueOf(e.getMessage())));
        }
    }

    /** A cluster works without permission to delete, so a rejection is only a warning. */
    private void delete(boolean findsMissing) throws InterruptedException {
        try {
            store.delete(key);
            require(!findsMissing || store.read(key, 0, 1).isEmpty(), "the store still returns a deleted object");
            findings.add(new Finding("delete", Result.OK, ""));
        } catch (ObjectStoreException e) {
            findings.add(new Finding(
                    "delete",
                    e.mayPass() ? Result.FAILED : Result.WARNING,
                    e.getMessage() + ". Brokers ignore the leftover object " + key));
        }
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw ObjectStoreException.refused(otherwise);
        }
    }

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.US_ASCII.encode(text);
    }
}
