package io.gokafka.simulation;

import io.gokafka.simulation.invariant.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs many seeds. Ends with status 1 after a violation, which it prints with the last events. */
public final class Main {
    private static final String USAGE = """
            usage: ./simulate [OPTION...]
              --seeds N        how many seeds to run (1000)
              --first SEED     the first seed (1)
              --threads N      how many seeds run at a time, each in a process of its own (1)
              --consensus NAME jgroups-raft or builtin; without it, seeds 1 and 2 run the first, 3 and 4 the second, and so on
              --one-partition  simulates one partition with its Raft group instead of whole brokers
              --first-starts   simulates first starts and lost disks, without an operator's command
              --mistakes       simulates cloned, old, unmounted, swapped and stalled disks
              --downtime       judges how long clients wait during a silent host, a broken link, freezes or slow syncs
              --queues         simulates whole brokers with the workers of a share group
              --ordered        the same with a queue that is ordered by key
              --large          with --ordered: 100,000 jobs in each seed
              --control        with --ordered: the queue is unordered, and must break the rules of keys
              --schedules      simulates whole brokers with records that are scheduled, moved and cancelled
              --limits         simulates whole brokers with a prefix of topics at its limits
              --backups        simulates whole brokers that make backups, and restore them
              --tiering        simulates whole brokers with tiered topics and a faulty object store
              --keep-going     prints one line for each violation, and goes on
              --trace          prints the events of each seed, also when no rule is broken
            """;
    private static final Set<String> OPTIONS = Set.of(
            "seeds",
            "first",
            "threads",
            "consensus",
            "one-partition",
            "first-starts",
            "mistakes",
            "queues",
            "ordered",
            "large",
            "control",
            "schedules",
            "limits",
            "backups",
            "tiering",
            "downtime",
            "keep-going",
            "trace");
    private static final long REPORT_NANOS = 10_000_000_000L;

    /** What the options choose. */
    enum Kind implements Supplier<Runs> {
        WHOLE_BROKERS,
        QUEUES,
        ORDERED,
        ORDERED_LARGE,
        ORDERED_CONTROL,
        SCHEDULES,
        LIMITS,
        BACKUPS,
        TIERING,
        DOWNTIME,
        FIRST_STARTS,
        MISTAKES,
        ONE_PARTITION;

        @Override
        public Runs get() {
            return switch (this) {
                case WHOLE_BROKERS -> Runs.ofWholeBrokers();
                case QUEUES -> Runs.ofQueues(QueueMode.UNORDERED);
                case ORDERED -> Runs.ofQueues(QueueMode.ORDERED);
                case ORDERED_LARGE -> Runs.ofQueues(QueueMode.LARGE);
                case ORDERED_CONTROL -> Runs.ofQueues(QueueMode.CONTROL);
                case SCHEDULES -> Runs.ofSchedules();
                case LIMITS -> Runs.ofLimits();
                case BACKUPS -> Runs.ofBackups();
                case TIERING -> Runs.ofTiering();
                case DOWNTIME -> Runs.ofDowntime();
                case FIRST_STARTS -> Runs.ofFirstStarts();
                case MISTAKES -> Runs.ofMistakes();
                case ONE_PARTITION -> Runs.ofOnePartition();
            };
        }
    }

    private final long first;
    private final long end;
    private final Map<String, String> options;
    private final AtomicLong next;
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong events = new AtomicLong();
    private final AtomicLong violations = new AtomicLong();
    private final long startedAt = System.nanoTime();
    private final AtomicLong reportAt = new AtomicLong(startedAt + REPORT_NANOS);

    private Main(Map<String, String> options) {
        this.options = options;
        first = Long.parseLong(options.getOrDefault("first", "1"));
        end = first + Long.parseLong(options.getOrDefault("seeds", "1000"));
        next = new AtomicLong(first);
    }

    /** The command. */
    public static void main(String[] args) throws InterruptedException {
        Map<String, String> options = options(args);
        try {
            long variants =
                    Stream.of("large", "control").filter(options::containsKey).count();
            boolean isEngineKnown =
                    Engine.named(options.getOrDefault("consensus", "builtin")).isPresent();
            if (!OPTIONS.containsAll(options.keySet())
                    || !isEngineKnown
                    || variants > (options.containsKey("ordered") ? 1 : 0)) {
                System.out.print(USAGE);
                System.exit(options.containsKey("help") ? 0 : 2);
            }
            System.exit(new Main(options).run(Integer.parseInt(options.getOrDefault("threads", "1"))) ? 0 : 1);
        } catch (NumberFormatException e) {
            System.out.print("--seeds, --first and --threads take a whole number\n" + USAGE);
            System.exit(2);
        }
    }

    private static Map<String, String> options(String[] args) {
        Map<String, String> options = new HashMap<>();
        for (int i = 0; i < args.length; i++) {
            String name = args[i].replaceFirst("^--", "");
            boolean hasValue = i + 1 < args.length && !args[i + 1].startsWith("--");
            options.put(name, hasValue ? args[++i] : "");
        }
        return options;
    }

    private boolean run(int threads) throws InterruptedException {
        Thread[] workers = new Thread[threads];
        for (int i = 0; i < threads; i++) {
            workers[i] = Thread.ofPlatform()
                    .name("simulation-" + i)
                    .start(threads == 1 ? () -> work(kind().get()) : this::workInChild);
        }
        for (Thread worker : workers) {
            worker.join();
        }
        report("done");
        return violations.get() == 0 && done.get() == end - first;
    }

    private Kind kind() {
        if (options.containsKey("downtime")) {
            return Kind.DOWNTIME;
        }
        if (options.containsKey("control")) {
            return Kind.ORDERED_CONTROL;
        }
        if (options.containsKey("ordered")) {
            return options.containsKey("large") ? Kind.ORDERED_LARGE : Kind.ORDERED;
        }
        if (options.containsKey("queues")) {
            return Kind.QUEUES;
        }
        if (options.containsKey("schedules")) {
            return Kind.SCHEDULES;
        }
        if (options.containsKey("limits")) {
            return Kind.LIMITS;
        }
        if (options.containsKey("backups")) {
            return Kind.BACKUPS;
        }
        if (options.containsKey("tiering")) {
            return Kind.TIERING;
        }
        if (options.containsKey("mistakes")) {
            return Kind.MISTAKES;
        }
        if (options.containsKey("first-starts")) {
            return Kind.FIRST_STARTS;
        }
        return options.containsKey("one-partition") ? Kind.ONE_PARTITION : Kind.WHOLE_BROKERS;
    }

    private void workInChild() {
        try (ForkedRuns runs = new ForkedRuns(kind())) {
            work(runs);
        }
    }

    private void work(Runs runs) {
        for (long seed = next.getAndIncrement(); seed < end; seed = next.getAndIncrement()) {
            try {
                Engine engine =
                        Engine.named(options.getOrDefault("consensus", "")).orElse(Engine.of(seed));
                events.addAndGet(runs.run(seed, engine).events());
                if (options.containsKey("trace")) {
                    System.out.println(runs.trace());
                }
            } catch (Violation violation) {
                report(violation, runs);
            }
            done.incrementAndGet();
            reportNowAndThen();
        }
    }

    private void report(Violation violation, Runs runs) {
        violations.incrementAndGet();
        if (options.containsKey("keep-going")) {
            System.out.println(
                    String.valueOf(violation.getMessage()).lines().findFirst().orElse(""));
        } else {
            next.set(end);
            System.out.println(runs.trace());
            violation.printStackTrace(System.out);
        }
    }

    private void reportNowAndThen() {
        long due = reportAt.get();
        if (System.nanoTime() > due && reportAt.compareAndSet(due, due + REPORT_NANOS)) {
            report("so far");
        }
    }

    private void report(String when) {
        double minutes = (System.nanoTime() - startedAt) / 60e9;
        System.out.printf(
                "%s: %d seeds from %d, %d violations, %.0f seeds a minute, %.0f events a seed%n",
                when,
                done.get(),
                first,
                violations.get(),
                done.get() / minutes,
                (double) events.get() / Math.max(1, done.get()));
    }
}
