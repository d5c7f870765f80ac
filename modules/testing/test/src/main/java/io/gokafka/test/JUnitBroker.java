package io.gokafka.test;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/**
 * A {@link GokafkaBroker} that is also a JUnit 5 and 6 extension. This class is loaded only when JUnit is on the class path.
 *
 * <p>The first context that uses the brokers closes them through its store. JUnit closes a store after all callbacks, so other extensions,
 * such as Spring's, close their clients first.
 */
final class JUnitBroker extends GokafkaBroker
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback, TestWatcher {
    private static final int SHOWN_ENTRIES = 200;

    private enum State {
        UNCLAIMED,
        CLAIMED,
        /** JUnit may run a class again with the same static field, for example to repeat failed tests. */
        RELEASED
    }

    /** The class whose static initializer started the brokers. Other classes only borrow them. */
    private final Optional<String> declaringClass = StackWalker.getInstance()
            .walk(frames -> frames.filter(frame -> frame.getMethodName().equals("<clinit>"))
                    .map(StackWalker.StackFrame::getClassName)
                    .findFirst());

    private State state = State.UNCLAIMED;

    private JUnitBroker(Plan plan) {
        super(plan);
    }

    /** Returns the base type, so that the JVM's verifier does not load this class for the caller. */
    static GokafkaBroker start(Plan plan) {
        return new JUnitBroker(plan);
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        String testClass = context.getRequiredTestClass().getName();
        claim(context, declaringClass.map(testClass::equals).orElse(true));
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        claim(context, declaringClass.isEmpty());
    }

    /** JUnit instantiates the test class, which starts the brokers in its fields, even for a disabled test. */
    @Override
    public synchronized void testDisabled(ExtensionContext context, Optional<String> reason) {
        if (state == State.UNCLAIMED && declaringClass.isEmpty()) {
            release();
        }
    }

    private synchronized void claim(ExtensionContext context, boolean mayClose) {
        if (state == State.RELEASED) {
            startAnew();
            state = State.UNCLAIMED;
        }
        if (state == State.UNCLAIMED && mayClose) {
            state = State.CLAIMED;
            context.getStore(ExtensionContext.Namespace.create(JUnitBroker.class))
                    .put(this, new Claim());
        }
    }

    private synchronized void release() {
        state = State.RELEASED;
        close();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        showLogOnFailure(context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        showLogOnFailure(context);
    }

    private void showLogOnFailure(ExtensionContext context) {
        if (context.getExecutionException()
                .filter(failure -> !(failure instanceof TestAbortedException))
                .isPresent()) {
            System.err.println("==== " + context.getDisplayName() + " failed; log of " + this + ":\n" + logTail()
                    + "\n==== end of broker log");
        }
    }

    private String logTail() {
        try {
            List<String> entries = logEntries();
            int skipped = Math.max(0, entries.size() - SHOWN_ENTRIES);
            return (skipped == 0 ? "" : "(log() has " + skipped + " earlier lines)\n")
                    + String.join("\n", entries.subList(skipped, entries.size()));
        } catch (IllegalStateException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @SuppressWarnings("deprecation") // before 5.13, JUnit does not close a store's AutoCloseables
    private final class Claim implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            release();
        }
    }
}
