package io.gokafka.broker.http;

import org.eclipse.jetty.util.Jetty;
import org.eclipse.jetty.util.MemoryUtils;

/**
 * Jetty reads one system property and writes another when it initializes. Both are restored, because the broker may be embedded in another
 * program.
 */
final class JettyProperties {
    private static final String CACHE_LINE = "org.eclipse.jetty.util.referencesPerCacheLine";

    private JettyProperties() {}

    /** Must be called before any other use of Jetty. */
    static void initializeJetty() {
        restoring("jetty.git.hash", () -> {
            var _ = Jetty.VERSION;
        });
        // Without this value, Jetty starts the JDK's MBean server to look it up, which costs startup time and memory.
        restoring(CACHE_LINE, () -> {
            System.getProperties().putIfAbsent(CACHE_LINE, "16");
            var _ = MemoryUtils.getReferencesPerCacheLine();
        });
    }

    private static void restoring(String property, Runnable action) {
        String before = System.getProperty(property);
        action.run();
        if (before == null) {
            System.clearProperty(property);
        } else {
            System.setProperty(property, before);
        }
    }
}
