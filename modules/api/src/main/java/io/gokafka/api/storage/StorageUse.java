package io.gokafka.api.storage;

import java.util.function.IntSupplier;

/**
 * How a broker uses a storage: see {@link StorageProvider#open(StorageContext, StorageUse)}.
 *
 * @param featureLevel the level that the cluster uses, or will use by itself. A storage that creates a directory's first files asks for the level, and
 *     writes a format that each version of that level reads. Asking may take seconds
 * @param syncsAppends whether the broker {@linkplain PartitionLog#sync syncs} each append before it acknowledges the append. If not, an append has to reach
 *     the operating system before the append returns
 */
public record StorageUse(IntSupplier featureLevel, boolean syncsAppends) {
    /** The newest format, for a caller that syncs what it relies on. */
    public static final StorageUse SYNCED = new StorageUse(() -> Integer.MAX_VALUE, true);
}
