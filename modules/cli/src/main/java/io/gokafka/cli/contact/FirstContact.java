package io.gokafka.cli.contact;

import io.gokafka.api.HostPort;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Waits for a first broker, and says what is wrong when there is none.
 *
 * <p>Where nothing listens, it gives up after a second, unless it is likely that something will: the user has named a time, or a broker is
 * being started on this machine, as by a script that starts one and uses it at once. A server of another protocol is told of at once.
 */
public final class FirstContact {
    /** With the start of the program, a command that finds nobody ends within two seconds. */
    private static final Duration LOOK = Duration.ofMillis(800);

    /** So that what is found out is there before the look ends. */
    private static final Duration STEP = Duration.ofMillis(700);

    private static final long PAUSE_MILLIS = 100;

    private final List<HostPort> addresses;
    private final BooleanSupplier isBrokerStarting;

    /** A look at these addresses, of which one is enough. */
    public FirstContact(List<HostPort> addresses) {
        this(addresses, () -> StartingBroker.isFor(addresses));
    }

    FirstContact(List<HostPort> addresses, BooleanSupplier isBrokerStarting) {
        this.addresses = List.copyOf(addresses);
        this.isBrokerStarting = isBrokerStarting;
    }

    /**
     * Returns as soon as a broker answers.
     *
     * @param asked how long the user wants to wait, if he has said so
     * @param usual how long to wait for a broker that is being started
     * @throws CliException when there is none
     * @return whether the broker takes TLS only
     */
    public boolean await(Optional<Duration> asked, Duration usual) throws InterruptedException {
        long start = System.nanoTime();
        Duration patience = asked.orElse(LOOK);
        boolean isFinal = asked.isPresent();
        while (true) {
            List<Finding> findings = look();
            if (findings.stream().anyMatch(Finding::isBroker)) {
                return findings.contains(new Finding.Secured());
            }
            if (findings.stream().allMatch(Finding.Stranger.class::isInstance)) {
                throw nobody(findings);
            }
            if (!isFinal && System.nanoTime() - start >= patience.toNanos()) {
                isFinal = true;
                patience = isBrokerStarting.getAsBoolean() ? usual : patience;
            }
            if (isFinal && System.nanoTime() - start >= patience.toNanos()) {
                throw nobody(findings);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
        }
    }

    /** All side by side, as each may take the whole time; the first broker is enough. */
    private List<Finding> look() throws InterruptedException {
        record Seen(int place, Finding finding) {}
        BlockingQueue<Seen> seen = new LinkedBlockingQueue<>();
        List<Finding> findings = new ArrayList<>();
        for (int i = 0; i < addresses.size(); i++) {
            int place = i;
            HostPort address = addresses.get(i);
            findings.add(new Finding.Nothing(address + " does not answer"));
            // No virtual thread: a name that is looked up would keep its carrier.
            Thread.ofPlatform()
                    .daemon()
                    .name("looks-at-" + address)
                    .start(() -> seen.add(new Seen(place, new Port(address, STEP).look())));
        }
        long end = System.nanoTime() + LOOK.toNanos();
        for (int i = 0; i < addresses.size(); i++) {
            Seen next = seen.poll(Math.max(1, end - System.nanoTime()), TimeUnit.NANOSECONDS);
            if (next == null) {
                break;
            }
            findings.set(next.place(), next.finding());
            if (next.finding().isBroker()) {
                break;
            }
        }
        return findings;
    }

    private static CliException nobody(List<Finding> findings) {
        String what = findings.stream().map(FirstContact::text).distinct().collect(Collectors.joining("; "));
        boolean isWrongPort = findings.stream().allMatch(Finding.Stranger.class::isInstance);
        String advice = isWrongPort
                ? ""
                : "; start brokers on this machine by 'gokafka cluster', or name one that runs by --bootstrap-server"
                        + " HOST:PORT";
        return CliException.of(ExitCode.UNREACHABLE, what + advice, new IOException("no broker answers"));
    }

    private static String text(Finding finding) {
        return switch (finding) {
            case Finding.Broker _, Finding.Secured _ -> "";
            case Finding.Nothing(String text) -> text;
            case Finding.Stranger(String text) -> text;
        };
    }
}
