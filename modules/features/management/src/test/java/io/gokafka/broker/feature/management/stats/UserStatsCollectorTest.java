package io.gokafka.broker.feature.management.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.api.request.DescribeUserUsage.User;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UserStatsCollectorTest {
    private static final User BANK = new User("bank", 1, 0, 0, Duration.ZERO, 0, 0, 0);

    private final AtomicLong nanos = new AtomicLong();
    private final UserStatsCollector clusterStats = new UserStatsCollector(
            () -> Stream.of("a", "b", "down", "frozen", "uncounted")
                    .map(id -> new BrokerInfo(new BrokerId(id), 1, Map.of(), !id.equals("down")))
                    .toList(),
            broker -> switch (broker.value()) {
                case "a" -> Optional.of(List.of(new User("shop", 1, 2, 3, Duration.ofSeconds(4), 5, 6, 70)));
                case "b" -> Optional.of(List.of(BANK, new User("shop", 10, 20, 30, Duration.ofSeconds(40), 50, 60, 7)));
                case "uncounted" -> Optional.empty();
                default -> throw new RequestException(ErrorCode.TIMEOUT, "late");
            },
            nanos::get);

    @Test
    void trafficIsAddedUpAndEachMissingBrokerIsNamed() throws InterruptedException {
        assertEquals(
                List.of(BANK, new User("shop", 11, 22, 33, Duration.ofSeconds(40), 55, 66, 70)),
                clusterStats.all().users());
        assertEquals(
                List.of("down is unreachable", "frozen is not responding", "uncounted is running with metrics=false"),
                clusterStats.all().missing().stream()
                        .map(each -> each.broker() + " " + each.reason())
                        .toList());
        assertEquals(
                new DescribeUserUsage.Result(
                        List.of(BANK), true, clusterStats.all().missing()),
                clusterStats.only("bank"));
    }

    @Test
    void brokersAreAskedOnceASecond() throws InterruptedException {
        DescribeUserUsage.Result first = clusterStats.all();
        assertSame(first, clusterStats.all());
        nanos.addAndGet(Duration.ofSeconds(1).toNanos());
        assertNotSame(first, clusterStats.all());
    }
}
