package io.gokafka.consensus.jgroups;

import io.gokafka.tck.consensus.Await;
import java.io.DataInput;
import java.io.DataOutput;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jgroups.Address;
import org.jgroups.BytesMessage;
import org.jgroups.Event;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.raft.ELECTION;
import org.jgroups.protocols.raft.InMemoryLog;
import org.jgroups.protocols.raft.InstallSnapshotRequest;
import org.jgroups.protocols.raft.LogEntries;
import org.jgroups.protocols.raft.RAFT;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.raft.StateMachine;
import org.jgroups.stack.Protocol;
import org.jspecify.annotations.Nullable;

/** The library's {@link RAFT} and {@link ELECTION} as they are released, on the library's own log. */
final class UnchangedLibrary extends Subject {
    private final String name = UUID.randomUUID().toString();
    private final RAFT raft = new RAFT();
    private final ELECTION election = new ELECTION();
    private long views;

    UnchangedLibrary() throws Exception {
        InMemoryLog log = new InMemoryLog() {
            @Override
            public long append(long index, LogEntries entries) {
                beforeAppend.run();
                return super.append(index, entries);
            }
        };
        log.init(name, Map.of());
        raft.raftId("a")
                .members(List.of("a", "b", "c"))
                .log(log)
                .stateMachine(new Stateless())
                .resendInterval(Duration.ofHours(1).toMillis())
                .synchronous(true); // the library's switch for tests: the caller's thread handles each request
        election.raft(raft).voteTimeout(1);
        Protocol network = new Protocol() {
            @Override
            public @Nullable Object down(Message message) {
                if (message.getHeader(GuardedElection.ID) instanceof VoteRequest || A.equals(message.getDest())) {
                    post(message.copy(true, true).setSrc(A));
                }
                sending(message);
                return null;
            }

            @Override
            public @Nullable Object down(Event event) {
                return null;
            }
        };
        for (Protocol protocol : List.of(raft, election)) {
            protocol.setAddress(A).setDownProtocol(network);
        }
        raft.init();
        raft.start();
        view(A, B, C);
    }

    @Override
    void post(Message message) {
        (message.getHeader(GuardedRaft.ID) != null ? raft : election).up(message);
    }

    /** A stands last, so no view makes A organise an election. */
    @Override
    void view(Address... members) {
        Event event = new Event(
                Event.VIEW_CHANGE, new View(B, ++views, List.of(members).reversed()));
        raft.down(event);
        election.down(event);
    }

    @Override
    void settle() {}

    @Override
    void organize() {
        election.startVotingThread();
        Await.until("the election ends", () -> !election.isVotingThreadRunning());
    }

    @Override
    void propose() {
        var _ = raft.setAsync(new byte[1], 0, 1, null);
    }

    /** Goes through the library's queue and thread, as every read outside of tests does. */
    @Override
    CompletableFuture<?> read() {
        try {
            CompletableFuture<?> read = raft.synchronous(false).getAsync(new byte[1], 0, 1, null);
            Await.result(read);
            return read;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    Message snapshot(long index) {
        byte[] noMembersAndNoState = new byte[Integer.BYTES];
        return new BytesMessage(A, noMembersAndNoState)
                .setSrc(B)
                .putHeader(GuardedRaft.ID, new InstallSnapshotRequest(1, B, index, 1));
    }

    @Override
    long commitIndex() {
        return raft.commitIndex();
    }

    @Override
    long lastIndex() {
        return raft.lastAppended();
    }

    @Override
    boolean leads() {
        return raft.isLeader();
    }

    @Override
    public void close() {
        election.stop();
        raft.stop();
        InMemoryLog.logs.remove(name);
    }

    private static final class Stateless implements StateMachine {
        @Override
        public byte[] apply(byte[] command, int offset, int length, boolean serializeResponse) {
            return new byte[0];
        }

        @Override
        public void readContentFrom(DataInput in) {}

        @Override
        public void writeContentTo(DataOutput out) {}
    }
}
