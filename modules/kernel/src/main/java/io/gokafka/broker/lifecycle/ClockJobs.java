package io.gokafka.broker.lifecycle;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.consensus.Consensus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.InternalCall;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.clock.BrokerClock;
import io.gokafka.broker.clock.ClockWatch;
import io.gokafka.broker.clock.ClusterClock;
import io.gokafka.broker.clock.ReportedTime;
import io.gokafka.broker.datadir.UptimeFile;
import io.gokafka.broker.extension.FeatureContext;
import io.gokafka.broker.http.Exposition;
import io.gokafka.broker.metadata.control.ClusterMetadata;
import io.gokafka.broker.peer.DirectCall;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.thread.Worker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * Periodically compares a broker's {@link ClusterClock} with the other members' clocks, and records the broker's uptime.
 *
 * <p>Threading: thread-safe. One worker compares the clocks, and another records the uptime, which may block on the disk.
 */
final class ClockJobs implements ClockWatch.Members {
    private static final Duration WATCH_INTERVAL = Duration.ofSeconds(2);
    private static final Duration UPTIME_INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** How long an unresponsive member can delay startup. */
    private static final Duration FIRST_TIMEOUT = Duration.ofMillis(500);

    /** Limits the request rate of a broker whose clock keeps jumping. */
    private static final Duration PAUSE_AFTER_JUMP = Duration.ofMillis(50);

    private final ClusterClock clock;
    private final KernelServices kernel;
    private final Consensus consensus;
    private final MemberCalls calls;
    private final ClockWatch watch;
    private volatile boolean hasStarted;

    ClockJobs(ClusterClock clock, KernelServices kernel, Consensus consensus, MemberCalls calls) {
        this.clock = clock;
        this.kernel = kernel;
        this.consensus = consensus;
        this.calls = calls;
        this.watch = new ClockWatch(clock, this);
    }

    /** Compares the clocks once, before any partition is opened, and adds the jobs, the warning and the metrics. */
    void install(FeatureContext context, Path directory, CompletableFuture<?> ready) {
        compareIfUnknown();
        hasStarted = true;
        Worker comparing = Worker.of("clock-watch", WATCH_INTERVAL, () -> {
            boolean hasJumped = clock.hasJumped();
            watch.pass();
            if (hasJumped) {
                Thread.sleep(PAUSE_AFTER_JUMP);
            }
        });
        clock.onJump(comparing::wake);
        context.addJob(comparing);
        UptimeFile uptime = new UptimeFile(directory, clock);
        Worker noting = Worker.of("uptime", UPTIME_INTERVAL, () -> uptime.note(isServing()));
        var _ = ready.thenRun(noting::wake);
        context.addJob(noting);
        context.addWarnings(() -> watch.warning().stream().toList());
        context.addMetrics((out, _) -> writeMetrics(out));
    }

    /** Blocks for one comparison, unless the time is already known. */
    void compareIfUnknown() {
        try {
            if (clock.reachedMillis() == BrokerClock.UNKNOWN) {
                watch.pass();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void writeMetrics(Exposition out) {
        out.gauge(
                        "gokafka_clock_skew_seconds",
                        "Offset of the system clock from cluster time; positive if ahead, negative if behind.")
                .add(clock.skew().toMillis() / 1000.0);
        out.gauge("gokafka_clock_wrong", "1 while the other brokers do not confirm the system clock.")
                .add(watch.warning().isPresent() ? 1 : 0);
    }

    @Override
    public Optional<Set<BrokerId>> others() {
        ClusterMetadata metadata = kernel.metadata();
        boolean isCurrent = metadata.isFreshSinceStart();
        Set<BrokerId> others = new TreeSet<>(metadata.voters());
        if (isCurrent) {
            metadata.image().brokers().forEach(member -> others.add(member.id()));
        } else {
            others.addAll(calls.own().progress().addresses().keySet());
        }
        others.remove(kernel.self());
        return isCurrent || !others.isEmpty() ? Optional.of(others) : Optional.empty();
    }

    @Override
    public boolean isServing() {
        return kernel.router().isOpen() && kernel.metadata().leader().isPresent();
    }

    @Override
    public ReportedTime ask(BrokerId member) throws InterruptedException {
        return DescribeClock.KIND.ask(new DescribeClock(), call -> send(member, call));
    }

    /** At startup, neither the metadata nor consensus knows the members yet, so this uses the addresses stored in the data directory. */
    private InternalCall.Result send(BrokerId member, InternalCall call) throws InterruptedException {
        HostPort stored = hasStarted ? null : calls.own().progress().addresses().get(member);
        if (stored != null) {
            return DirectCall.submit(calls.connections(), stored, call, FIRST_TIMEOUT);
        }
        if (!consensus.reachable().contains(member)) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "broker " + member + " is unreachable");
        }
        return kernel.peers().ask(member, call, TIMEOUT);
    }
}
