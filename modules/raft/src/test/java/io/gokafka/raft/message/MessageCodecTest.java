package io.gokafka.raft.message;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
    private static final List<RaftMessage> EXAMPLES = List.of(
            new RaftMessage.AppendEntries(1, 2, 3, 4, 5, 6, true),
            new RaftMessage.AppendEntries(1, 2, 3, 4, 5, 6, true, 7),
            new RaftMessage.AppendAck(1, 2, 3, true),
            new RaftMessage.AppendNack(1, 2, 3),
            new RaftMessage.InstallSnapshot(
                    1,
                    2,
                    new RaftMessage.InstallSnapshot.Head(
                            3, 4, 5, 6, 7, 8, List.of(new BrokerId("x"), new BrokerId("y")), 9),
                    1),
            new RaftMessage.InstallAck(1, 2, 3),
            new RaftMessage.VoteRequest(1, Kind.FIRST_VOTE),
            new RaftMessage.VoteResponse(
                    1,
                    2,
                    Kind.VOTE,
                    Verdict.LED,
                    new LogEnd(3, 4),
                    List.of(new BrokerId("v")),
                    Optional.of(new BrokerId("z"))),
            new RaftMessage.Elected(1),
            new RaftMessage.LeaderQuery(1),
            new RaftMessage.LeaderHint(1, Optional.empty()),
            new RaftMessage.Throttled(3, 4_096, true),
            new RaftMessage.ThrottleDebt(3, -17),
            new RaftMessage.Resign(1, true));

    @Test
    void everyMessageIsReadAsItWasWritten() throws IOException {
        for (RaftMessage example : EXAMPLES) {
            assertEquals(example, MessageCodec.decode(MessageCodec.encode(example)));
        }
    }

    @Test
    void unknownVersionAndEmptyMessageAreErrors() {
        assertThrows(IOException.class, () -> MessageCodec.decode(new byte[] {9, 9, 9}));
        assertThrows(IOException.class, () -> MessageCodec.decode(new byte[0]));
    }
}
