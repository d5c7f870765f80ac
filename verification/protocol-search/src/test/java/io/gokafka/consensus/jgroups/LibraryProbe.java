package io.gokafka.consensus.jgroups;

import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.Vote;
import io.gokafka.consensus.stack.RaftIds;
import java.lang.reflect.Field;
import java.util.function.UnaryOperator;
import org.jgroups.Address;
import org.jgroups.Header;
import org.jgroups.Message;
import org.jgroups.protocols.raft.AppendEntriesRequest;
import org.jgroups.protocols.raft.AppendEntriesResponse;
import org.jgroups.protocols.raft.AppendResult;
import org.jgroups.protocols.raft.election.LeaderElected;
import org.jgroups.protocols.raft.election.VoteRequest;
import org.jgroups.protocols.raft.election.VoteResponse;
import org.jspecify.annotations.Nullable;

/** What the search needs to know about this package's replicas and messages. Several fields of the library have no getter. */
public final class LibraryProbe {
    private static final Field GROUP = field(LibraryReplica.class, "group");
    private static final Field APPEND_LEADER = field(AppendEntriesRequest.class, "leader");
    private static final Field ELECTED_LEADER = field(LeaderElected.class, "leader");
    private static final Field RESULT = field(AppendEntriesResponse.class, "result");
    private static final Field VOTE_INDEX = field(VoteResponse.class, "last_log_index");

    private LibraryProbe() {}

    /** The library's term, which the broker learns only when a planned election has ended. */
    public static long term(LibraryReplica replica) {
        return group(replica).raft().currentTerm();
    }

    public static boolean leads(LibraryReplica replica) {
        return group(replica).leadsIn(term(replica));
    }

    public static boolean isOrganizing(LibraryReplica replica) {
        return group(replica).election().isOrganizing();
    }

    private static Group group(LibraryReplica replica) {
        return (Group) get(GROUP, replica);
    }

    /** Null for a note that travels alone. */
    public static @Nullable Header header(Message message) {
        Header ofRaft = message.getHeader(GuardedRaft.ID);
        return ofRaft != null ? ofRaft : message.getHeader(GuardedElection.ID);
    }

    /** Whether a replica without a leader asks where the receiver stands. */
    public static boolean isQuestion(Message message) {
        return Note.of(message).orElse(null) instanceof Note.Standing standing
                && standing.wantsAnswer()
                && standing.leader().isEmpty();
    }

    public static boolean isAnswer(Message message) {
        return Note.of(message).orElse(null) instanceof Note.Standing standing && !standing.wantsAnswer();
    }

    /** Changes an answer to that of a replica which reaches no majority at the moment, and so leaves the election to the receiver. */
    public static void declineToOrganize(Message answer) {
        Note.Standing old = (Note.Standing) Note.of(answer).orElseThrow();
        new Note.Standing(
                        old.term(),
                        false,
                        old.leader(),
                        false,
                        old.blank(),
                        old.mayBegin(),
                        old.lastTerm(),
                        old.coordinators())
                .on(answer);
    }

    /** Replaces the address in the library's header. */
    public static void mapAddress(Message message, UnaryOperator<Address> mapping) {
        Header header = header(message);
        if (header instanceof AppendEntriesRequest || header instanceof LeaderElected) {
            Field leader = header instanceof LeaderElected ? ELECTED_LEADER : APPEND_LEADER;
            try {
                leader.set(header, mapping.apply((Address) leader.get(header)));
            } catch (IllegalAccessException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    /** Whether the disk has what a message promises. */
    public static boolean isOnDisk(Message message, ReplicaStore store) {
        Vote vote = store.votes().load();
        long durable = store.log().bounds().durableIndex();
        return switch (header(message)) {
            case VoteResponse m ->
                vote.equals(new Vote(m.currTerm(), RaftIds.brokerOf(message.getDest())))
                        && (long) get(VOTE_INDEX, m) <= durable;
            case VoteRequest m -> vote.term() >= m.currTerm();
            case AppendEntriesResponse m
            when Note.of(message).isEmpty() -> {
                AppendResult result = (AppendResult) get(RESULT, m);
                yield vote.term() >= m.currTerm() && (!result.success() || result.index() <= durable);
            }
            case null, default -> true;
        };
    }

    private static Field field(Class<?> type, String name) {
        try {
            Field field = type.getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (NoSuchFieldException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object get(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
