package io.gokafka.harness;

/** Lets time pass where the time itself matters, as for the length of a fault. */
public final class Sleep {
    private Sleep() {}

    /** Throws {@link IllegalStateException} when the thread is interrupted. */
    public static void millis(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }
}
