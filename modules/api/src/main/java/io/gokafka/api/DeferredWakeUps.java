package io.gokafka.api;

import io.gokafka.api.stability.Internal;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/**
 * Lets a thread queue all of its work for another thread before it wakes that thread. For example, a round that began with the first partition of a
 * request would send and sync that partition alone. Each constant is one kind of wake-up.
 *
 * <p>This type is machinery of the broker. A plugin need not use this type.
 *
 * <p><b>Threading.</b> Each method concerns the calling thread only.
 */
@Internal
public enum DeferredWakeUps {

    /** Begins a round of Raft groups. The deferring thread may block: a timer then begins the round. */
    ROUNDS,

    /** Sends a packet to a peer. The deferring thread must not block. {@link #end} may wait for a full socket. */
    PACKETS,

    /** Sends responses to a client. The deferring thread must not block. */
    RESPONSES;

    private static final class OfThread {
        private final SequencedSet<Runnable> wakeUps = new LinkedHashSet<>();
        private boolean isDeferring;
    }

    @SuppressWarnings("ImmutableEnumChecker") // no thread sees the state of another thread
    private final ThreadLocal<OfThread> state = ThreadLocal.withInitial(OfThread::new);

    /** Begins to defer this kind of wake-up. A {@code finally} block must call {@link #end}. */
    public void begin() {
        state.get().isDeferring = true;
    }

    /** Runs the deferred wake-ups, and defers no further wake-up. A thread that is about to block may call this method early. */
    public void end() {
        OfThread own = state.get();
        own.isDeferring = false;
        while (!own.wakeUps.isEmpty()) {
            own.wakeUps.removeFirst().run();
        }
    }

    /**
     * Defers a wake-up between {@link #begin} and {@link #end}. Equal wake-ups run once.
     *
     * @param wakeUp must not throw
     * @return false when the caller must wake the other thread now
     */
    public boolean defer(Runnable wakeUp) {
        OfThread own = state.get();
        if (own.isDeferring) {
            own.wakeUps.add(wakeUp);
        }
        return own.isDeferring;
    }
}
