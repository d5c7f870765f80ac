package io.gokafka.storage.rocksdb.shared;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;

/** Links the functions of the C library that the JDK has no API for. */
final class CLibrary {
    private CLibrary() {}

    static boolean isLinux() {
        return "Linux".equals(System.getProperty("os.name"));
    }

    @SuppressWarnings("restricted") // the signatures are those of the manual pages
    static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }

    static IllegalStateException mismatch(Throwable cause) {
        return new IllegalStateException("a C library call does not match its signature", cause);
    }
}
