package io.gokafka.storage.rocksdb.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageException;
import io.gokafka.common.file.Shortage;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Classifies RocksDB's errors by their real messages. */
class FaultsTest {
    private static RocksDBException error(Status.Code code, String message) {
        return new RocksDBException(message, new Status(code, Status.SubCode.None, message));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While pread offset 4096 len 512: /data/db/000012.blob: Input/output error",
                "While reading file sequentially: /data/db/MANIFEST-000004: Input/output error"
            })
    void whatTheDiskCannotReadIsDamage(String message) {
        StorageException fault = Faults.of("cannot read the database", error(Status.Code.IOError, message));
        assertInstanceOf(CorruptLogException.class, fault);
        assertEquals("cannot read the database: " + message, fault.getMessage());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "While fdatasync: /data/db/000011.log: Input/output error",
                "While appending to file: /data/db/000011.log: Input/output error",
                "While pread offset 4096 len 512: /data/db/000012.blob: Interrupted system call",
                "While open a file for random read: /data/db/000012.blob: Too many open files"
            })
    void whatElseFailsIsNot(String message) {
        StorageException fault = Faults.of("cannot read the database", error(Status.Code.IOError, message));
        assertEquals(StorageException.class, fault.getClass());
        assertInstanceOf(IOException.class, fault.getCause());
    }

    /** RocksDB reports corruption when it cannot open its files. */
    @Test
    void wantOfFilesIsNoDamageWhateverItIsCalled() {
        String message =
                "Can't access /000012.sst: IO error: while stat a file for size: /db/000012.sst: Too many open files";
        StorageException fault = Faults.ofOpening("cannot open the database", error(Status.Code.Corruption, message));
        assertEquals(StorageException.class, fault.getClass());
        assertTrue(Shortage.isCauseOf(fault));
    }

    @Test
    void wrongChecksumIsDamage() {
        assertInstanceOf(
                CorruptLogException.class, Faults.of("cannot read", error(Status.Code.Corruption, "block checksum")));
    }
}
