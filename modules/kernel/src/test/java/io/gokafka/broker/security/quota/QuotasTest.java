package io.gokafka.broker.security.quota;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.request.Fetch;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.Requests;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.ShareFetch;
import io.gokafka.api.request.SharedPartition;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.storage.LogSlice;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.common.port.ThrottledRequests;
import io.gokafka.tck.consensus.Await;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class QuotasTest {
    private final AtomicLong now = new AtomicLong();
    private final Map<QuotaEntity, Map<QuotaType, Double>> set = new HashMap<>();
    private final ClientQuotas quotas = new ClientQuotas(() -> set, _ -> false, now::get);

    @Test
    void aReservationIsCountedOnlyWithinItsLongestWait() {
        limit(Optional.of("ann"), Optional.empty(), 1000);
        RequestContext ann = new RequestContext("a", "").with(() -> "ann");
        assertEquals(
                List.of(0, 1000, 3000, 3000),
                Stream.generate(() -> quotas.reserve(ann, QuotaType.PRODUCER_BYTE_RATE, 2000, 2000))
                        .limit(4)
                        .toList());
        assertEquals(1000, use("ann", "a", -2000));
    }

    @Test
    void anAddressHasItsOwnRateOfConnectionsOrElseTheDefault() {
        QuotaType type = QuotaType.CONNECTION_CREATION_RATE;
        set.put(QuotaEntity.ofIp(QuotaEntity.DEFAULT), Map.of(type, 1.0));
        set.put(QuotaEntity.ofIp("10.0.0.1"), Map.of(type, 2.0));
        set.put(QuotaEntity.ofIp("::1"), Map.of(type, 4.0));
        assertEquals(
                List.of(1000, 0, 3000, 3000),
                Stream.of("10.0.0.1:1", "[0:0:0:0:0:0:0:1]:1", "10.0.0.2:1", "10.0.0.3:1")
                        .map(remote -> quotas.use(new RequestContext("", remote), type, 4))
                        .toList());
    }

    @Test
    void theRecordsOfAShareFetchCountAgainstTheByteRate() {
        set.put(new QuotaEntity(Optional.empty(), Optional.of("a")), Map.of(QuotaType.CONSUMER_BYTE_RATE, 1000.0));
        ShareFetch.PartitionResult records = new ShareFetch.PartitionResult(
                new SharedPartition("jobs", 0),
                Optional.empty(),
                Optional.empty(),
                LogSlice.of(ByteBuffer.allocate(50_000)),
                List.of());
        Requests throttled = new ThrottledRequests(
                new Requests() {
                    @Override
                    @SuppressWarnings("unchecked") // the test sends only a share fetch
                    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext client) {
                        return CompletableFuture.completedFuture(
                                (R) new ShareFetch.Result(Duration.ZERO, List.of(records)));
                    }
                },
                quotas);
        RequestContext client = new RequestContext("a", "h:1");
        ShareFetch fetch = new ShareFetch(
                "g", "m", 0, List.of(), List.of(), Duration.ZERO, 1, 1, ShareFetch.AcquireMode.RECORD_LIMIT);
        assertEquals(List.of(records), throttled.submit(fetch, client).join().partitions());
        assertTrue(quotas.use(client, QuotaType.CONSUMER_BYTE_RATE, 0) > 0);
    }

    @Test
    void fetchesOfManyConnectionsDoNotAllGetRecordsOnOneAllowance() {
        set.put(new QuotaEntity(Optional.empty(), Optional.of("a")), Map.of(QuotaType.CONSUMER_BYTE_RATE, 1000.0));
        Queue<CompletableFuture<?>> reads = new ConcurrentLinkedQueue<>();
        Requests throttled = new ThrottledRequests(
                new Requests() {
                    @Override
                    public <R extends Response> CompletableFuture<R> submit(Request<R> request, RequestContext client) {
                        CompletableFuture<R> read = new CompletableFuture<>();
                        reads.add(read);
                        return read;
                    }
                },
                quotas);
        Fetch fetch = new Fetch(List.of(), 0, 1, Duration.ZERO, false);
        var first = throttled.submit(fetch, new RequestContext("a", "h:1"));
        var second = throttled.submit(fetch, new RequestContext("a", "h:2"));
        answer(reads.remove());
        answer(reads.remove());
        assertEquals(List.of(true, false), List.of(first.isDone(), second.isDone()));

        Await.until("the second fetch is read again", () -> !reads.isEmpty());
        answer(reads.remove());
        assertEquals(1010, second.join().partitions().getFirst().records().size());
    }

    @SuppressWarnings("unchecked") // only fetches are sent
    private static void answer(CompletableFuture<?> read) {
        ((CompletableFuture<Fetch.Result>) read)
                .complete(new Fetch.Result(List.of(new Fetch.PartitionResult(
                        "t", 0, Optional.empty(), 1, 0, LogSlice.of(ByteBuffer.allocate(1010))))));
    }

    @Test
    void oneSecondsWorthIsFreeAndAllClientsOfAUserShareTheDebt() {
        limit(Optional.of("ann"), Optional.empty(), 1000);
        assertEquals(0, use("ann", "a", 1000));
        assertEquals(500, use("ann", "b", 500));
        assertEquals(0, use("bob", "a", 1_000_000));
        now.addAndGet(Duration.ofHours(1).toNanos());
        assertEquals(2000, use("ann", "a", 3000));
    }

    @Test
    void theMostSpecificQuotaCountsAndADefaultIsNotShared() {
        limit(Optional.empty(), Optional.of("a"), 1);
        limit(Optional.of(QuotaEntity.DEFAULT), Optional.empty(), 100);
        limit(Optional.of("ann"), Optional.of("a"), 500);
        assertEquals(
                List.of(1000, 9000, 9000),
                List.of(use("ann", "a", 1000), use("ann", "b", 1000), use("bob", "a", 1000)));
    }

    @Test
    void theRateIsThatOfTheClientsQuota() {
        limit(Optional.empty(), Optional.of("a"), 500);
        assertEquals(OptionalDouble.of(500), quotas.rate(new RequestContext("a", ""), QuotaType.PRODUCER_BYTE_RATE));
        assertEquals(OptionalDouble.empty(), quotas.rate(new RequestContext("b", ""), QuotaType.PRODUCER_BYTE_RATE));
    }

    @Test
    void aShareFetchGetsOneSecondOfItsClientsQuota() {
        set.put(new QuotaEntity(Optional.empty(), Optional.of("a")), Map.of(QuotaType.CONSUMER_BYTE_RATE, 500.0));
        ShareFetch fetch = new ShareFetch(
                "g", "m", 0, List.of(), List.of(), Duration.ZERO, 9000, 1, ShareFetch.AcquireMode.RECORD_LIMIT);
        assertEquals(500, quotas.limit(fetch, new RequestContext("a", "")).maxBytes());
        assertEquals(9000, quotas.limit(fetch, new RequestContext("b", "")).maxBytes());
    }

    @Test
    void eachAddressHasItsOwnConnections() {
        AddressLimit limit = new AddressCounts(1, new Audit(Optional.empty(), InstantSource.system()));
        InetAddress one = InetAddress.ofLiteral("10.0.0.1");
        Runnable end = limit.admit(one).orElseThrow();
        assertFalse(limit.admit(one).isPresent());
        assertTrue(limit.admit(InetAddress.ofLiteral("10.0.0.2")).isPresent());
        end.run();
        assertTrue(limit.admit(one).isPresent());
    }

    private void limit(Optional<String> user, Optional<String> clientId, double rate) {
        set.put(new QuotaEntity(user, clientId), Map.of(QuotaType.PRODUCER_BYTE_RATE, rate));
    }

    private int use(String user, String clientId, int bytes) {
        return quotas.use(new RequestContext(clientId, "").with(() -> user), QuotaType.PRODUCER_BYTE_RATE, bytes);
    }
}
