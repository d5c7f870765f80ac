package io.gokafka.api.storage;

import java.util.function.Supplier;

/**
 * Lets a reader refuse to wait for the rebuild of a storage's index, which may take hours. Other reads wait, because a starting replica cannot do
 * without its entries. The choice goes with the calling thread, so the choice passes through all wrappers of a {@link PartitionLog}.
 *
 * <p><b>Threading.</b> Safe for use by several threads.
 */
public final class IndexWaits {
    private static final ScopedValue<Boolean> REFUSED = ScopedValue.newInstance();

    private IndexWaits() {}

    /**
     * Runs reads on this thread.
     *
     * @throws NotIndexedException in place of a wait of more than some seconds
     */
    public static <T> T refuse(Supplier<T> reads) {
        return ScopedValue.where(REFUSED, true).call(reads::get);
    }

    /** For a storage: whether this thread is within {@link #refuse}. */
    public static boolean areRefused() {
        return REFUSED.isBound();
    }
}
