package io.gokafka.common.thread;

import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Lets a thread queue all of its work for another thread before waking it. Otherwise, for example, a round that started at the first
 * partition of a request would send and fsync only that partition. Each constant is one kind of wake-up.
 *
 * <p>This type is internal to the broker. Plugins do not need to use it.
 *
 * <p><b>Threading.</b> Each method affects only the calling thread.
 */
public enum DeferredWakeUps {

    /** Starts a round of Raft groups. The deferring thread may block, in which case a timer starts the round. */
    ROUNDS,

    /** Sends a packet to a peer. The deferring thread must not block. {@link #end} may wait for a full socket. */
    PACKETS,

    /** Sends responses to a client. The deferring thread must not block. */
    RESPONSES;

    private static final class OfThread {
        private final SequencedSet<Runnable> wakeUps = new LinkedHashSet<>();
        private boolean isDeferring;
    }

    @SuppressWarnings("ImmutableEnumChecker") // No thread sees another thread's state.
    private final ThreadLocal<OfThread> state = ThreadLocal.withInitial(OfThread::new);

    /** Starts deferring this kind of wake-up. The caller must call {@link #end} in a {@code finally} block. */
    public void begin() {
        state.get().isDeferring = true;
    }

    /** Runs the deferred wake-ups and stops deferring. A thread that is about to block may call this early. */
    public void end() {
        OfThread own = state.get();
        own.isDeferring = false;
        while (!own.wakeUps.isEmpty()) {
            own.wakeUps.removeFirst().run();
        }
    }

    /**
     * Defers a wake-up if called between {@link #begin} and {@link #end}. Equal wake-ups run only once.
     *
     * @param wakeUp must not throw
     * @return false if the caller must wake the other thread now
     */
    public boolean defer(Runnable wakeUp) {
        OfThread own = state.get();
        if (own.isDeferring) {
            own.wakeUps.add(wakeUp);
        }
        return own.isDeferring;
    }
}
