package io.gokafka.broker.feature.tiering.read;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.tiering.read.DownloadCache.Part;
import io.gokafka.broker.tier.TieredReads;
import io.gokafka.common.memory.MemoryAccount;
import io.gokafka.common.memory.MemoryBudget;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The test runs the downloads itself, and sets the time. The memory holds four parts. */
final class DownloadCacheTest {
    private static final int PART = 100;

    private final MemoryBudget memory = new MemoryAccount(1 << 20).pooled("test", 4 * PART);
    private final Deque<Runnable> downloads = new ArrayDeque<>();
    private final List<String> downloaded = new ArrayList<>();
    private final Set<String> failing = new HashSet<>();
    private long now;
    private int wakes;
    private final Runnable wake = this::countWake;
    private final DownloadCache cache = new DownloadCache(memory, downloads::add, () -> now);

    private void countWake() {
        wakes++;
    }

    private Part<String> part(String name, int bytes, boolean hasBatches) {
        return new Part<>(name, String.class, bytes, hasBatches, () -> {
            downloaded.add(name);
            if (failing.contains(name)) {
                throw new RequestException(ErrorCode.STORAGE_ERROR, name + " is missing");
            }
            return name;
        });
    }

    private Optional<DownloadCache.Lease<String>> get(String name) {
        return cache.get(part(name, PART, true), TieredReads.Need.REQUIRED, wake);
    }

    private void ask(String... names) {
        Stream.of(names).forEach(name -> get(name).ifPresent(DownloadCache.Lease::close));
        download();
    }

    private void download() {
        while (!downloads.isEmpty()) {
            downloads.remove().run();
        }
    }

    private void pass(int seconds) {
        now += TimeUnit.SECONDS.toNanos(seconds);
        cache.expire();
        download();
    }

    @Test
    void readersOfOnePartShareItsDownloadAndAreWoken() {
        ask("a", "a");

        assertEquals(List.of("a"), downloaded);
        assertEquals(1, wakes);
        assertEquals("a", get("a").orElseThrow().value().orElseThrow());
    }

    @Test
    void aPartStaysUntilItsReaderHasFinishedIt() {
        ask("a", "b", "c", "d", "e");
        assertEquals(List.of("a", "b", "c", "d"), downloaded);

        try (var lease = get("c").orElseThrow()) {
            lease.finish();
            download();
            assertEquals(4, downloaded.size(), "the batches may still be on their way to a client");
        }
        download();

        assertEquals("e", downloaded.getLast());
        assertTrue(get("a").isPresent());
        assertEquals(4 * PART, memory.used());
    }

    @Test
    void thePartsOfAReaderThatIsGoneMakeRoomAndItsWaitingPartsAreNotDownloaded() {
        ask("a", "b", "c", "d", "gone", "waits");
        pass(3);
        ask("waits");
        pass(2);

        assertEquals(List.of("a", "b", "c", "d", "waits"), downloaded);
        pass(301);
        assertEquals(0, memory.used());
    }

    @Test
    void aSlowReaderOfManyPartsStarvesNoOtherReader() {
        ask("a", "b", "c", "d", "other");
        pass(1);
        ask("a", "b", "c", "d", "other");
        assertEquals("other", downloaded.getLast());
        ask("a", "b", "c", "d");
        assertTrue(get("other").isPresent());
    }

    @Test
    void readingAheadLeavesRoomAndGivesWayToReaders() {
        Stream.of("1", "2", "3", "4")
                .forEach(name -> assertEquals(Optional.empty(), cache.ahead(part(name, PART, true))));
        download();
        assertEquals(List.of("1", "2", "3"), downloaded);

        ask("a", "b", "c", "d");
        assertEquals(7, downloaded.size());
    }

    @Test
    void footersDoNotBlockAChunkAndALargeChunkComesAlone() {
        Stream.of("1", "2", "3", "4")
                .forEach(name -> assertEquals(
                        Optional.empty(), cache.get(part(name, PART, false), TieredReads.Need.REQUIRED, wake)));
        download();

        assertEquals(Optional.empty(), cache.get(part("large", 9 * PART, true), TieredReads.Need.REQUIRED, wake));
        download();

        assertEquals("large", downloaded.getLast());
        assertEquals(9 * PART, memory.used());
    }

    @Test
    void aFailureIsToldUntilALaterDownloadSucceeds() {
        failing.add("a");
        ask("a");
        assertEquals(
                "a is missing",
                assertThrows(RequestException.class, () -> get("a")).getMessage());
        assertEquals(0, downloads.size() + memory.used());

        failing.clear();
        pass(1);
        assertThrows(RequestException.class, () -> get("a"));
        download();

        assertTrue(get("a").isPresent());
    }

    @Test
    void answersThatClientsDoNotReadStarveNoOtherReader() {
        ask("a", "b", "c", "d");
        var answers = Stream.of("a", "b", "c", "d")
                .map(name -> get(name).orElseThrow())
                .toList();
        ask("other");
        pass(1);
        assertTrue(answers.getFirst().value().isPresent(), "this client reads");
        ask("other");

        assertTrue(get("other").isPresent());
        assertEquals(
                List.of(true, false, true, true),
                answers.stream().map(each -> each.value().isPresent()).toList());
        answers.forEach(DownloadCache.Lease::close);
        assertEquals(4 * PART, memory.used());
    }

    @Test
    void optionalDownloadsTakeHalfOfTheMemoryAndEvictNoPartOfASlowReader() {
        assertEquals(Optional.empty(), cache.value(part("0", PART, true), TieredReads.Need.IF_CACHED, wake));
        for (String name : List.of("1", "2", "3", "4")) {
            assertEquals(Optional.empty(), cache.value(part(name, PART, true), TieredReads.Need.OPTIONAL, wake));
            download();
            pass(15);
        }

        assertEquals(List.of("1", "2"), downloaded);
        assertEquals(Optional.of("1"), cache.value(part("1", PART, true), TieredReads.Need.IF_CACHED, wake));
    }
}
