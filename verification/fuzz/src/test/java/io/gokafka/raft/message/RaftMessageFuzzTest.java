package io.gokafka.raft.message;

import static io.gokafka.fuzz.Bytes.hex;

import io.gokafka.api.BrokerId;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class RaftMessageFuzzTest {
    private static final BrokerId A = new BrokerId("a");
    private static final List<BrokerId> VOTERS = List.of(A, new BrokerId("b"));

    @Test
    void messages() throws Exception {
        Fuzz.of("raft-message", MessageCodec::decode)
                .refusesWith(IOException.class)
                .writesWith(MessageCodec::encode)
                .values(List.of(
                        new RaftMessage.AppendEntries(1, 2, 3, 4, 5, 6, true),
                        new RaftMessage.AppendAck(1, 2, 3, true),
                        new RaftMessage.AppendNack(1, 2, 3),
                        new RaftMessage.InstallSnapshot(
                                1, 2, new RaftMessage.InstallSnapshot.Head(3, 4, 5, 6, 7, 8, VOTERS, 9), 1),
                        new RaftMessage.InstallAck(1, 2, 3),
                        new RaftMessage.VoteRequest(1, Kind.FIRST_VOTE),
                        new RaftMessage.VoteResponse(
                                1, 2, Kind.VOTE, Verdict.LED, new LogEnd(3, 4), VOTERS, Optional.of(A)),
                        new RaftMessage.Elected(1),
                        new RaftMessage.LeaderQuery(1),
                        new RaftMessage.LeaderHint(1, Optional.of(A)),
                        new RaftMessage.Throttled(3, 4_096, true),
                        new RaftMessage.ThrottleDebt(3, -17),
                        new RaftMessage.Resign(1, true)))
                .refuses(hex("02"))
                .inputs(10_000)
                .run();
    }
}
