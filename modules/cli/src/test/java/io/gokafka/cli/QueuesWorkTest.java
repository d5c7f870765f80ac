package io.gokafka.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExtendJobs;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Job;
import io.gokafka.api.request.ReceiptFailure;
import io.gokafka.api.request.ReceiveJobs;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SettleJobs;
import io.gokafka.api.request.Settlement;
import io.gokafka.api.request.Settlement.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code queues work} with real commands and a scripted broker. {@code QueuesWorkIT} covers signals and real brokers. */
@Timeout(60)
final class QueuesWorkTest {
    /** Leaves an orphan that ignores SIGTERM, and claims success when it is stopped itself. */
    private static final String STUBBORN =
            "( (trap '' TERM; exec sleep 600) & echo $! >orphan ); trap 'exit 0' TERM; sleep 600 & wait";

    private final Queue<Job> jobs = new ArrayDeque<>();
    private final FakeCluster cluster = new FakeCluster()
            .answering(ReceiveJobs.class, this::receive)
            .answering(ExtendJobs.class, _ -> new ExtendJobs.Result(List.of()))
            .answering(SettleJobs.class, _ -> new SettleJobs.Result(List.of()));
    private Duration lock = Duration.ofSeconds(30);

    @TempDir
    private Path directory;

    @BeforeAll
    static void requireLinux() {
        assumeTrue(Files.exists(Path.of("/proc/self/task")), "needs Linux's /proc");
    }

    @Test
    void theExitCodeSettlesTheJobAndTheEndOfTheErrorsIsTheReason() {
        Stream.of("exit 0", "echo bad >&2; exit 65", "kill -9 $$", "seq 200000 >&2; exit 3")
                .forEach(this::add);
        Shell.Result result = work("", ". /dev/stdin");
        assertEquals(List.of(Outcome.ACCEPT, Outcome.REJECT, Outcome.RELEASE, Outcome.RELEASE), outcomes());
        assertEquals("exit code 65; stderr: bad", settled().get(1).reason());
        assertEquals("exit code 137", settled().get(2).reason());
        String flood = settled().get(3).reason();
        assertEquals(Settlement.MAX_REASON, flood.length());
        assertTrue(flood.startsWith("exit code 3; stderr: ") && flood.endsWith("199999\n200000"), flood);
        assertTrue(result.err().endsWith("200000\ngokafka: job jobs-2@3 (attempt 1) failed: exit code 3\n"));
    }

    @Test
    void theValueAndTheArgumentsArriveUnchanged() throws IOException {
        byte[] value = new byte[1 << 20];
        new Random(1).nextBytes(value);
        add(null, value, List.of());
        List<String> arguments = List.of("--help", "--", "-b", "@/dev/null", "", " a,b ", "\"$(id)\"", "*", "--debug");
        work("", "cat >value; printf '%s\\n' \"$@\" >arguments", arguments.toArray(String[]::new));
        assertArrayEquals(value, Files.readAllBytes(directory.resolve("value")));
        assertEquals(arguments, Files.readAllLines(directory.resolve("arguments")));
    }

    @Test
    void variablesAreExactOrUnsetAndTheJsonHasEverything() throws IOException {
        add(
                bytes("ann"),
                null,
                List.of(
                        Header.of("trace-id", "first"),
                        Header.of("Trace.ID", "$(last)"),
                        Header.of("a=b\0", "odd"),
                        Header.of("nul", "a\0b"),
                        new Header("binary", new byte[] {-1}),
                        new Header("none", null)));
        work("", "env | grep ^GOKAFKA_JOB_ | LC_ALL=C sort >variables");
        assertEquals("""
                GOKAFKA_JOB_ATTEMPT=1
                GOKAFKA_JOB_HEADER_A_B_=odd
                GOKAFKA_JOB_HEADER_TRACE_ID=$(last)
                GOKAFKA_JOB_JSON={"topic":"jobs","partition":2,"offset":0,"timestamp":7,"key":"ann","headers":[\
                {"key":"trace-id","value":"first"},{"key":"Trace.ID","value":"$(last)"},{"key":"a=b\\u0000","value":"odd"},\
                {"key":"nul","value":"a\\u0000b"},{"key":"binary","valueBase64":"/w=="},{"key":"none","value":null}]}
                GOKAFKA_JOB_KEY=ann
                GOKAFKA_JOB_OFFSET=0
                GOKAFKA_JOB_PARTITION=2
                GOKAFKA_JOB_QUEUE=q
                GOKAFKA_JOB_TIMESTAMP=7
                GOKAFKA_JOB_TOPIC=jobs
                GOKAFKA_JOB_VALUE_IS_NULL=1
                """, read("variables"));
    }

    @Test
    void aKeyThatIsTooLargeForTheEnvironmentIsInATemporaryFile() throws IOException {
        String key = "k".repeat(500_000);
        add(bytes(key), bytes(""), List.of(Header.of("small", "fits")));
        work(
                "",
                "cp \"$GOKAFKA_JOB_JSON_FILE\" json; echo \"$GOKAFKA_JOB_JSON_FILE\" >name;"
                        + " test \"${GOKAFKA_JOB_KEY-unset} $GOKAFKA_JOB_HEADER_SMALL\" = 'unset fits'");
        assertEquals(List.of(Outcome.ACCEPT), outcomes());
        assertTrue(read("json").contains(key));
        assertFalse(Files.exists(Path.of(read("name").strip())));
    }

    @Test
    void aBackgroundProcessThatKeepsThePipesOpenAndReadsNothingDelaysNothing() throws IOException {
        add(null, new byte[1 << 20], List.of());
        try {
            work("", "exec 3<&0; sleep 600 <&3 >/dev/null & echo $! >orphan; echo oops >&2; exit 1");
            assertEquals("exit code 1; stderr: oops", settled().getFirst().reason());
        } finally {
            ProcessHandle.of(Long.parseLong(read("orphan").strip())).ifPresent(ProcessHandle::destroy);
        }
    }

    @Test
    void itRunsAsManyCommandsAtOnceAsAllowedAndReceivesNoMore() {
        Stream.of("a", "b", "c", "d", "e").forEach(this::add);
        AtomicInteger held = new AtomicInteger();
        AtomicInteger most = new AtomicInteger();
        cluster.answering(ReceiveJobs.class, request -> {
                    most.accumulateAndGet(held.getAndAdd(request.maxJobs()) + request.maxJobs(), Math::max);
                    return receive(request);
                })
                .answering(SettleJobs.class, _ -> {
                    held.decrementAndGet();
                    return new SettleJobs.Result(List.of());
                });
        work("--concurrency 3", "touch $(cat); until [ -e a ] && [ -e b ] && [ -e c ]; do sleep 0.01; done");
        assertEquals(3, most.get());
        assertEquals(5, settled().size());
    }

    @Test
    void theLockIsRenewedUntilTheTimeoutStopsTheCommand() {
        lock = Duration.ofSeconds(2);
        add("");
        work("--job-timeout 2s", "trap 'echo bye >&2; exit 0' TERM; sleep 600 & wait");
        assertEquals(
                List.of(new Settlement(
                        "r0", Outcome.RELEASE, "stopped because it exceeded --job-timeout; stderr: bye")),
                settled());
        assertEquals(
                new ExtendJobs("q", List.of("r0"), lock),
                cluster.asked(ExtendJobs.class).get(1));
    }

    @Test
    void aLostLockStopsAllOfTheCommandsProcesses() throws IOException {
        Failure reset = Failure.of(ErrorCode.INVALID_RECORD_STATE, "the queue was reset");
        cluster.answering(ExtendJobs.class, _ -> new ExtendJobs.Result(List.of(new ReceiptFailure("r0", reset))));
        assertStopped("stopped because its lock was lost: the queue was reset");
    }

    @Test
    void soDoesALockThatCannotBeRenewed() throws IOException {
        cluster.answering(ExtendJobs.class, _ -> {
            throw new RequestException(ErrorCode.UNAVAILABLE, "down");
        });
        assertStopped("stopped because its lock could not be renewed in time");
    }

    private void assertStopped(String reason) throws IOException {
        lock = Duration.ofSeconds(2);
        add("");
        work("", STUBBORN);
        assertEquals(List.of(new Settlement("r0", Outcome.RELEASE, reason)), settled());
        assertTrue(ProcessHandle.of(Long.parseLong(read("orphan").strip()))
                .flatMap(orphan -> orphan.info().command())
                .isEmpty());
    }

    @Test
    void itWaitsOutAnOutageBeforeAndAfterAJob() {
        add("");
        AtomicInteger settles = new AtomicInteger();
        long up = System.nanoTime() + Duration.ofMillis(3500).toNanos(); // longer than the timeout and the wait
        Failure unknown = Failure.of(ErrorCode.INDETERMINATE, "the leader changed");
        cluster.answering(ReceiveJobs.class, request -> {
                    if (System.nanoTime() - up < 0) {
                        throw new RequestException(ErrorCode.UNAVAILABLE, "down");
                    }
                    return receive(request);
                })
                .answering(
                        SettleJobs.class,
                        _ -> new SettleJobs.Result(
                                settles.incrementAndGet() < 3
                                        ? List.of(new ReceiptFailure("r0", unknown))
                                        : List.of()));
        String err = work("--timeout 1s", "true").err();
        assertTrue(err.matches("gokafka: cannot receive jobs, .*down\ngokafka: receiving jobs again\n"), err);
        assertEquals(List.of(Outcome.ACCEPT, Outcome.ACCEPT, Outcome.ACCEPT), outcomes());
    }

    @Test
    void aCommandThatCannotStartUsesNoAttempt() throws IOException {
        Stream.of("a", "b").forEach(this::add);
        Path script = Files.writeString(directory.resolve("script"), "#!/no/such/interpreter\n");
        assertFails(1, "use chmod +x", "q", "--", script.toString());
        assertFails(1, "pass each argument separately", "q", "--", "echo hello");
        assertEquals(List.of(), cluster.asked(ReceiveJobs.class));

        assertTrue(script.toFile().setExecutable(true));
        assertFails(1, "goes back to the queue: No such file", "q", "--", script.toString());
        assertEquals(List.of(Outcome.RETURN), outcomes());
    }

    @Test
    void mistakesAreExplained() {
        assertFails(2, "COMMAND is missing; usage: gokafka queues work NAME [FLAGS] -- COMMAND...\n", "q", "--");
        assertFails(2, "put -- before the command", "q", "true", "--debug");
        assertFails(2, "--concurrency must be", "q", "--concurrency", "0", "--", "true");
        assertFails(2, "--lock must be", "q", "--lock", "13h", "--", "true");
        cluster.answering(ReceiveJobs.class, _ -> {
            throw new RequestException(ErrorCode.UNKNOWN_GROUP, "there is no such queue");
        });
        assertFails(1, "there is no such queue", "q", "--", "true");
    }

    private void assertFails(int code, String message, String... words) {
        Shell.Result result = run(Stream.of(words));
        assertEquals(code, result.code(), result.err());
        assertTrue(result.err().contains(message), result.err());
    }

    /** Runs a script in the test's directory, once for each job. */
    private Shell.Result work(String flags, String script, String... arguments) {
        Shell.Result result = run(Stream.of(
                        Stream.of(("q --max-jobs " + jobs.size() + " " + flags)
                                .strip()
                                .split(" ", -1)),
                        Stream.of("--", "sh", "-c", "cd \"$0\"; exec >/dev/null; " + script, directory.toString()),
                        Stream.of(arguments))
                .flatMap(words -> words));
        assertEquals(0, result.code(), result.err());
        return result;
    }

    private Shell.Result run(Stream<String> words) {
        return new Shell(cluster)
                .run(Stream.concat(Stream.of("queues", "work"), words).toArray(String[]::new));
    }

    private ReceiveJobs.Result receive(ReceiveJobs request) {
        return new ReceiveJobs.Result(
                Stream.generate(jobs::poll)
                        .limit(request.maxJobs())
                        .filter(Objects::nonNull)
                        .toList(),
                List.of());
    }

    private void add(String value) {
        add(null, bytes(value), List.of());
    }

    private void add(byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
        jobs.add(new Job("r" + jobs.size(), "jobs", 2, new Record(jobs.size(), 7, key, value, headers), 1, lock));
    }

    private List<Settlement> settled() {
        return cluster.asked(SettleJobs.class).stream()
                .flatMap(each -> each.settlements().stream())
                .toList();
    }

    private List<Outcome> outcomes() {
        return settled().stream().map(Settlement::outcome).toList();
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
