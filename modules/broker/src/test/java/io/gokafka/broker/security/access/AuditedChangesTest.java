package io.gokafka.broker.security.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteOffsets;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.security.Session;
import io.gokafka.api.transport.TopicDirectory;
import io.gokafka.broker.config.LineFormat;
import io.gokafka.broker.fake.BuiltInRules;
import io.gokafka.broker.http.HttpLogin;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditFile;
import io.gokafka.tck.transport.TransportContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What the requests leave in the audit log. */
class AuditedChangesTest {
    private static final RequestContext ADMIN = new RequestContext("c", "10.0.0.7:5000").with(new Session() {
        @Override
        public String user() {
            return "admin";
        }

        @Override
        public boolean isBroker() {
            return true; // may send every request
        }
    });
    private static final RequestContext NOBODY = ADMIN.with(() -> "nobody");

    /** Questions, and the daily work of producers, consumers and brokers. Each other request must write a line. */
    private static final Pattern NO_CHANGE = Pattern.compile(
            "(Describe|List|Fetch|Find|Verify|Export|Measure|Report|Contact|Check(?!Link)).*|Metadata|EndOfTerm|InternalCall"
                    + "|HoldCommits|PinLogs|UploadLog|Produce|InitProducer|ImportState|SyncLinkSchemas|.*SourceSettings|.*Heartbeat"
                    + "|(Receive|Extend|Settle)Jobs|Share(Fetch|Acknowledge)|.*Share(Session|States?)|(Join|End)Transaction|(Join|Sync)Group");

    private final Path file;
    private final Audit audit;
    private final Requests guarded;

    AuditedChangesTest(@TempDir Path folder) {
        file = folder.resolve("audit.log");
        audit = new Audit(Optional.of(new AuditFile(file, LineFormat.TEXT)), InstantSource.system());
        Requests broker = new Requests() {
            @Override
            public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext context) {
                return new CompletableFuture<>();
            }
        };
        guarded = new GuardedRequests(
                broker,
                broker::isOpen,
                new Authorizer(SecurityMode.REQUIRED, Set.of(), List::of, audit),
                BuiltInRules.create(),
                TopicDirectory.EMPTY,
                false,
                _ -> false);
    }

    /** {@link GuardedRequestsTest} sees to it that the samples have every kind of request. */
    @Test
    void everyChangeIsWrittenAndAUserWithoutRightsWritesNone() throws IOException {
        Map<String, Boolean> isWritten = new TreeMap<>();
        for (Request<?> request : TransportContract.sampleRequests()) {
            isWritten.merge(
                    request.getClass().getSimpleName(), !changes(request, ADMIN).isEmpty(), Boolean::logicalOr);
            assertEquals(List.of(), changes(request, NOBODY), request::toString);
        }
        isWritten.remove("CommitOffsets"); // only a reset is written; see below
        isWritten
                .entrySet()
                .removeIf(kind ->
                        kind.getValue() != NO_CHANGE.matcher(kind.getKey()).matches());
        assertEquals(Map.of(), isWritten);
    }

    @Test
    void eachResetIsWrittenButNotTheSteadyCommitsOfAConsumer() throws IOException {
        CommitOffsets reset = new CommitOffsets(
                "g", Optional.empty(), Map.of(new TopicPartition("t", 2), new CommittedOffset(7, "", 0, -1)));
        for (int i = 0; i < 100; i++) {
            assertTrue(changes(reset, ADMIN)
                    .getFirst()
                    .endsWith("name=g detail=\"offsets of topic 't': 2=7\" change=group"));
        }
        assertEquals(List.of(), changes(reset, ADMIN));
        assertEquals(
                1,
                changes(reset, new RequestContext("c", "10.0.0.7:5001").with(ADMIN.session()))
                        .size());
    }

    @Test
    void laterResetsOfAConnectionAreWrittenToo() throws IOException {
        for (int i = 0; i < 100; i++) {
            assertEquals(1, changes(commit(Optional.empty(), i), ADMIN).size());
        }
        assertEquals(List.of(), changes(commit(Optional.empty(), 500), ADMIN));
        assertTrue(Files.readString(file).contains("name=g detail=\"offsets of topic 't': 2=500\"\n"));
        assertTrue(changes(commit(Optional.empty(), 0), ADMIN).getFirst().endsWith("2=0\" change=group"));

        // A member goes on from there, and the operator resets the group to the same offset again.
        assertEquals(List.of(), changes(commit(Optional.of(new CommitOffsets.Member("m", 1)), 9), ADMIN));
        assertEquals(1, changes(commit(Optional.empty(), 0), ADMIN).size());

        RequestContext console = new RequestContext(HttpLogin.CLIENT_ID, ADMIN.remote()).with(ADMIN.session());
        assertEquals(1, changes(commit(Optional.empty(), 600), console).size());
    }

    private static CommitOffsets commit(Optional<CommitOffsets.Member> member, long offset) {
        return new CommitOffsets(
                "g", member, Map.of(new TopicPartition("t", 2), new CommittedOffset(offset, "", 0, -1)));
    }

    @Test
    void aSettingBesideALongOneIsWrittenAndBothAreWhole() throws IOException {
        String many = "1,".repeat(5000);
        String log = String.join(
                "\n", changes(new CreateTopic("t", 3, 2, Map.of("a", many, "retention.ms", "1234567"), false), ADMIN));
        for (String part :
                List.of("3 partitions, replication factor 2", "set a=" + many + "\"", "set retention.ms=1234567")) {
            assertTrue(log.contains(part), part);
        }
    }

    @Test
    @Timeout(30)
    void refusingAHugeRequestTakesLinearTime() throws IOException {
        String topic = "t".repeat(30_000);
        Set<TopicPartition> partitions = IntStream.range(0, 100_000)
                .mapToObj(i -> new TopicPartition(topic, i))
                .collect(Collectors.toSet());
        assertEquals(List.of(), changes(new DeleteOffsets("g", partitions), NOBODY));

        // "Aa" and "BB" have the same hash code.
        Map<String, String> colliding = new HashMap<>();
        IntStream.range(1 << 18, 1 << 19)
                .forEach(i -> colliding.put(
                        Integer.toBinaryString(i).replace("0", "Aa").replace("1", "BB"), ""));
        assertEquals(List.of(), changes(new CreateTopic("t", 1, 1, colliding, false), NOBODY));
        assertTrue(Files.size(file) < 5000);
    }

    private List<String> changes(Request<?> request, RequestContext client) throws IOException {
        Files.writeString(file, "");
        var _ = guarded.submit(request, client);
        audit.flush();
        return Files.readAllLines(file).stream()
                .filter(line -> line.matches(".* change=\\w+"))
                .toList();
    }
}
