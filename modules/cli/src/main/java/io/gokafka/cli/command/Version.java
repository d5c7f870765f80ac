package io.gokafka.cli.command;

import java.lang.module.ModuleDescriptor;

/** The version of this build. The compiler puts it in the module descriptor, so reading it needs no file access. */
final class Version {
    private Version() {}

    /** The version; {@code development} on a class path, as in tests. */
    static String current() {
        ModuleDescriptor module = Version.class.getModule().getDescriptor();
        return module == null ? "development" : module.rawVersion().orElse("development");
    }
}
