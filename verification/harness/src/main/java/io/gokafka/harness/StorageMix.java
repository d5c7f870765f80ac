package io.gokafka.harness;

import com.beust.jcommander.ParameterException;

/** Which of the brokers of a run keep their logs in RocksDB. */
enum StorageMix {
    /** None. */
    FILE,
    /** All. */
    ROCKSDB,
    /** Every other one; the seed decides whether the first does. */
    MIXED;

    /** @throws ParameterException when there is none of that name */
    static StorageMix named(String name) {
        return switch (name) {
            case "file" -> FILE;
            case "rocksdb" -> ROCKSDB;
            case "mixed" -> MIXED;
            default -> throw new ParameterException("--storage must be file, rocksdb or mixed, not '" + name + "'");
        };
    }

    /** Whether a broker does, by its number in a run. */
    boolean isInRocksDb(int number, long seed) {
        return switch (this) {
            case FILE -> false;
            case ROCKSDB -> true;
            case MIXED -> Math.floorMod(number + seed, 2) == 0;
        };
    }
}
