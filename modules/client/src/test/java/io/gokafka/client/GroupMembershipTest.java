package io.gokafka.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class GroupMembershipTest {
    private static final TopicPartition T0 = new TopicPartition("t", 0);
    private static final TopicPartition T1 = new TopicPartition("t", 1);

    private final GroupMembership membership = new GroupMembership("g", "m", Duration.ofMinutes(1), () -> {});

    private void assign(int epoch, TopicPartition... partitions) throws InterruptedException {
        GroupMembership.Beat beat = membership.awaitBeat(0).orElseThrow();
        membership.answered(
                beat, new GroupHeartbeat.Result(epoch, Duration.ofSeconds(1), Optional.of(List.of(partitions))));
    }

    @Test
    void memberThatIsExpelledDuringARebalanceDropsWhatItHasKept() throws InterruptedException {
        membership.subscribe(List.of("t"));
        assign(1, T0, T1);
        membership.owns(Set.of(T0, T1));
        assign(2, T0);
        assertEquals(new GroupMembership.Task.Assign(Set.of(T0)), membership.task());
        membership.failed(new RequestException(ErrorCode.UNKNOWN_MEMBER, "the listener took too long"));
        membership.owns(Set.of(T0));
        assertEquals(new GroupMembership.Task.Drop(), membership.task());
        membership.owns(Set.of());
        assertEquals(new GroupMembership.Task.None(), membership.task());
    }
}
