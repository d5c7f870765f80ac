package io.gokafka.microbenchmarks.raft;

import io.gokafka.microbenchmarks.Measured;
import io.gokafka.raft.message.MessageCodec;
import io.gokafka.raft.message.RaftMessage;
import java.io.IOException;
import org.openjdk.jmh.annotations.Benchmark;

/** The two messages that every append costs; entries are beside them and not copied here. */
public class RpcMessages extends Measured {
    private final RaftMessage append = new RaftMessage.AppendEntries(7, 123_456, 1_000_000, 7, 1, 999_990, true);
    private final RaftMessage ack = new RaftMessage.AppendAck(7, 123_456, 1_000_001, true);
    private final byte[] appendBytes = MessageCodec.encode(append);
    private final byte[] ackBytes = MessageCodec.encode(ack);

    /** AppendEntries, on the leader. */
    @Benchmark
    public byte[] encodeAppend() {
        return MessageCodec.encode(append);
    }

    /** AppendEntries, on a follower. */
    @Benchmark
    public RaftMessage decodeAppend() throws IOException {
        return MessageCodec.decode(appendBytes);
    }

    /** The answer, on a follower. */
    @Benchmark
    public byte[] encodeAck() {
        return MessageCodec.encode(ack);
    }

    /** The answer, on the leader. */
    @Benchmark
    public RaftMessage decodeAck() throws IOException {
        return MessageCodec.decode(ackBytes);
    }
}
