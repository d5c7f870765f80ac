package io.gokafka.storage.rocksdb.shared;

import java.lang.System.Logger.Level;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Linux's {@code posix_fadvise}, which the JDK lacks. Does nothing on other systems. May wait for the disk, so it is for platform threads. */
final class PageCache {
    private static final System.Logger LOG = System.getLogger(PageCache.class.getName());

    /** {@code O_RDONLY | O_CLOEXEC}. */
    private static final int READ_ONLY = 0x80000;

    private static final int WILL_NEED = 3;
    private static final Optional<Calls> CALLS = link();

    /** A file's size in bytes. */
    record Range(long position, long length) {}

    private record Calls(MethodHandle open, MethodHandle advise, MethodHandle close) {}

    private PageCache() {}

    private static Optional<Calls> link() {
        if (!CLibrary.isLinux()) {
            return Optional.empty();
        }
        ValueLayout number = ValueLayout.JAVA_INT;
        try {
            return Optional.of(new Calls(
                    CLibrary.function(
                            "open",
                            FunctionDescriptor.of(number, ValueLayout.ADDRESS, number),
                            Linker.Option.firstVariadicArg(2)),
                    CLibrary.function(
                            "posix_fadvise",
                            FunctionDescriptor.of(
                                    number, number, ValueLayout.JAVA_LONG, ValueLayout.JAVA_LONG, number)),
                    CLibrary.function("close", FunctionDescriptor.of(number, number))));
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "Read-ahead is disabled for old records: {0}", e.toString());
            return Optional.empty();
        }
    }

    /** Begins to read ranges of a file into the page cache. A file that cannot be opened is passed over. */
    static void willNeed(Path file, List<Range> ranges) {
        CALLS.ifPresent(calls -> {
            try (Arena arena = Arena.ofConfined()) {
                int descriptor = (int) calls.open().invokeExact(arena.allocateFrom(file.toString()), READ_ONLY);
                if (descriptor >= 0) {
                    for (Range range : ranges) {
                        int _ = (int)
                                calls.advise().invokeExact(descriptor, range.position(), range.length(), WILL_NEED);
                    }
                    int _ = (int) calls.close().invokeExact(descriptor);
                }
            } catch (Throwable e) {
                throw CLibrary.mismatch(e);
            }
        });
    }
}
