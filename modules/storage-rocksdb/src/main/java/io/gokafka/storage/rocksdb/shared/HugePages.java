package io.gokafka.storage.rocksdb.shared;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;

/**
 * Anonymous memory that Linux is asked to back with huge pages. A direct write from small pages is split into many disk requests, which
 * makes it slower than a write to the page cache. The memory is resident only once it has been written to, and is unmapped when it
 * becomes unreachable.
 *
 * <p>Thread-safe.
 */
final class HugePages {
    private static final int PAGE_BYTES = 2 << 20;
    private static final int READ_AND_WRITE = 0x3;
    private static final int PRIVATE_AND_ANONYMOUS = 0x22;
    private static final int DONT_NEED = 4;
    private static final int HUGE_PAGE = 14;
    private static final long MAP_FAILED = -1;

    private static final ValueLayout INT = ValueLayout.JAVA_INT;
    private static final ValueLayout LONG = ValueLayout.JAVA_LONG;
    private static final MethodHandle MAP =
            CLibrary.function("mmap", FunctionDescriptor.of(LONG, LONG, LONG, INT, INT, INT, LONG));
    private static final MethodHandle UNMAP = CLibrary.function("munmap", FunctionDescriptor.ofVoid(LONG, LONG));
    private static final MethodHandle ADVISE = CLibrary.function("madvise", FunctionDescriptor.ofVoid(LONG, LONG, INT));

    private final MemorySegment memory;

    private HugePages(MemorySegment memory) {
        this.memory = memory;
    }

    @SuppressWarnings("restricted") // the size is that of the mapping
    static HugePages map(int bytes) throws IOException {
        long length = (long) bytes + PAGE_BYTES;
        long address = mapAnywhere(length);
        if (address == MAP_FAILED) {
            throw new IOException("cannot map " + length + " bytes of memory");
        }
        HugePages pages = new HugePages(MemorySegment.ofAddress(address)
                .reinterpret(length, Arena.ofAuto(), _ -> unmap(address, length))
                .asSlice(Math.floorMod(-address, PAGE_BYTES), bytes));
        pages.advise(HUGE_PAGE);
        return pages;
    }

    ByteBuffer buffer() {
        return memory.asByteBuffer();
    }

    /** Returns the memory to the operating system. It stays mapped, and reads as zeros. */
    void release() {
        advise(DONT_NEED);
    }

    private static long mapAnywhere(long length) {
        try {
            return (long) MAP.invokeExact(0L, length, READ_AND_WRITE, PRIVATE_AND_ANONYMOUS, -1, 0L);
        } catch (Throwable e) {
            throw CLibrary.mismatch(e);
        }
    }

    private static void unmap(long address, long length) {
        try {
            UNMAP.invokeExact(address, length);
        } catch (Throwable e) {
            throw CLibrary.mismatch(e);
        }
    }

    private void advise(int advice) {
        try {
            ADVISE.invokeExact(memory.address(), memory.byteSize(), advice);
        } catch (Throwable e) {
            throw CLibrary.mismatch(e);
        } finally {
            Reference.reachabilityFence(memory);
        }
    }
}
