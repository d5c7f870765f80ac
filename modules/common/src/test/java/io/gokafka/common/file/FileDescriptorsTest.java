package io.gokafka.common.file;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Storage and connections leave descriptors for each other. */
class FileDescriptorsTest {
    @Test
    void theLimitIsKnownWithoutProc() {
        assertEquals(
                FileDescriptors.limit().orElseThrow(),
                FileDescriptors.limitOfJvm().orElseThrow());
    }

    private static OptionalLong limit(String limit) {
        return FileDescriptors.limit(List.of(
                "Limit                     Soft Limit           Hard Limit           Units     ",
                "Max processes             95967                95967                processes ",
                "Max open files            " + limit + "                 4096                 files     "));
    }

    @ParameterizedTest
    @CsvSource({"1048576, 8192", "20000, 5000", "1024, 256", "200, 50", "64, 32", "unlimited, 8192"})
    void aStorageKeepsAQuarterOpenAtMost(String limit, int expected) {
        assertEquals(expected, FileDescriptors.forStorage(limit(limit), 8192));
    }

    @Test
    void fewerAreKeptOpenWhenThatIsSet() {
        assertEquals(16, FileDescriptors.forStorage(OptionalLong.of(1_048_576), 16));
        assertEquals(16, FileDescriptors.forStorage(OptionalLong.of(64), 16));
        assertEquals(16, FileDescriptors.forStorage(OptionalLong.empty(), 16));
    }

    @ParameterizedTest
    @CsvSource({"260, 128", "4096, 2048", "20000, 13976", "100000, 90784"})
    void connectionsGetWhatStorageAndTheProgramLeave(long limit, int expected) {
        assertEquals(expected, FileDescriptors.room(limit, 4));
    }
}
