package io.gokafka.common.thread;

/**
 * Lets a transport say that its thread has nothing else to do until the response. The broker then reads a fetch that does not wait for
 * records on that thread, instead of starting another one. Such a request cannot be canceled.
 *
 * <p><b>Threading.</b> Each method affects only the calling thread.
 */
public final class CallerRuns {
    private static final ScopedValue<Boolean> IS_ALLOWED = ScopedValue.newInstance();

    private CallerRuns() {}

    /** Runs a task whose calls to {@link io.gokafka.api.request.Requests#submit} may block until their response is complete. */
    public static void during(Runnable task) {
        ScopedValue.where(IS_ALLOWED, true).run(task);
    }

    /** Whether this thread is inside {@link #during}. */
    public static boolean isAllowed() {
        return IS_ALLOWED.isBound();
    }
}
