package io.gokafka.test;

import java.lang.module.FindException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Chooses where brokers run, and holds this JVM's single host. */
final class Hosts {
    /** With {@code true}, brokers run in a child process on any version of Java. */
    private static final String PROCESS_PROPERTY = "gokafka.test.process";

    /** The home of the Java installation that runs the child process. */
    private static final String JAVA_PROPERTY = "gokafka.test.java";

    private static @Nullable Host shared;

    private Hosts() {}

    /** Creates the host on the first call, and again after a child process has exited. */
    static synchronized Host shared() {
        if (shared == null || !shared.isAlive()) {
            shared = create();
        }
        return shared;
    }

    private static Host create() {
        Path broker = Bundle.find("broker")
                .orElseThrow(
                        () -> new IllegalStateException(
                                "io.gokafka:gokafka-test-broker is not on the class path, but gokafka-test requires it: remove the exclusion, or add that artifact with the same version"))
                .unpack();
        String chosen = System.getProperty(JAVA_PROPERTY, "");
        if (!chosen.isEmpty()) {
            return ProcessHost.onJdk(Jdks.check(Path.of(chosen), JAVA_PROPERTY), broker);
        }
        boolean fitsHere = Runtime.version().feature() >= Jdks.NEEDED && !hasModulePath();
        if (fitsHere && !Boolean.getBoolean(PROCESS_PROPERTY)) {
            try {
                return LayerHost.load(broker);
            } catch (FindException e) {
                System.getLogger(Hosts.class.getName())
                        .log(System.Logger.Level.INFO, "Running the brokers in a child process: {0}", e.getMessage());
            }
        }
        return startProcess(broker);
    }

    /** A module layer sees all modules of the boot layer, so the test's modules would meet the broker's. */
    private static boolean hasModulePath() {
        return ModuleLayer.boot().configuration().modules().stream()
                .anyMatch(module -> !module.reference()
                        .location()
                        .map(location -> "jrt".equals(location.getScheme()))
                        .orElse(false));
    }

    /** Prefers the image, whose AOT cache halves the startup time. It cannot run everywhere, for example with musl. */
    private static Host startProcess(Path broker) {
        List<String> problems = new ArrayList<>();
        String platform = platform(System.getProperty("os.name", ""), System.getProperty("os.arch", ""));
        Optional<Bundle> image = Bundle.find("image-" + platform);
        if (image.isEmpty()) {
            problems.add("no image on the class path for " + platform);
        } else {
            try {
                return ProcessHost.onImage(image.get().unpack(), broker);
            } catch (IllegalStateException e) {
                problems.add("the image cannot run on this machine: " + e.getMessage());
            }
        }
        Optional<Path> jdk = Jdks.find();
        if (jdk.isPresent()) {
            return ProcessHost.onJdk(jdk.get(), broker);
        }
        throw new IllegalStateException("the test broker requires Java " + Jdks.NEEDED
                + ", but the test is running on Java "
                + Runtime.version().feature() + "; " + String.join("; ", problems) + ". Install JDK " + Jdks.NEEDED
                + " alongside the one that runs the tests. If it is in a nonstandard location, set the system property "
                + JAVA_PROPERTY
                + " to its home directory");
    }

    static String platform(String os, String arch) {
        String system = os.equals("Linux") ? "linux" : os.startsWith("Mac") ? "macos" : os;
        return system + "-" + (arch.equals("amd64") ? "x86_64" : arch);
    }
}
