package io.gokafka.api.storage;

/**
 * How a broker uses a storage engine; see {@link StorageProvider#open(StorageContext, StorageUse)}.
 *
 * @param syncsAppends whether the broker {@linkplain PartitionLog#sync syncs} each append before acknowledging it. If not, an append must
 *     reach the operating system before it returns
 */
public record StorageUse(boolean syncsAppends) {
    /** For a caller that syncs what it relies on. */
    public static final StorageUse SYNCED = new StorageUse(true);
}
