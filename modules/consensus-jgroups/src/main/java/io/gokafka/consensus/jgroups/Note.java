package io.gokafka.consensus.jgroups;

import io.gokafka.api.BrokerId;
import io.gokafka.consensus.stack.RpcHeader;
import io.gokafka.raft.message.MessageCodec;
import io.gokafka.raft.message.RaftMessage;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jgroups.Header;
import org.jgroups.Message;

/** The plugin's own control messages, in addition to the library's. A note is sent alone or piggybacked on a library message. */
sealed interface Note {
    /** The key of a note among a message's headers. */
    short HEADER_ID = 1_521;

    /**
     * A replica's view of the group, exchanged to find the leader and to decide whether an election can succeed.
     *
     * @param wantsAnswer whether the receiver should respond: a leader by probing the sender, any other replica with its own standing
     * @param leader the leader that the replica can reach, or the replica itself while it coordinates an election
     * @param voter whether the replica is a voter by its own log, and reaches a majority of those voters
     * @param blank whether the replica will not vote: it has no stored vote, has just resigned, or has missed an unclean election
     * @param mayBegin whether the replica's log is empty and it may take part in the group's first election
     * @param lastTerm the term of its last entry
     * @param coordinators the only coordinators that a replica in doubt votes for; empty for any other replica
     */
    record Standing(
            long term,
            boolean wantsAnswer,
            Optional<BrokerId> leader,
            boolean voter,
            boolean blank,
            boolean mayBegin,
            long lastTerm,
            List<BrokerId> coordinators)
            implements Note {
        boolean accepts(BrokerId coordinator) {
            return coordinators.isEmpty() || coordinators.contains(coordinator);
        }
    }

    /** Announces that the sender's replica is closing. */
    record Leaving() implements Note {}

    /**
     * Piggybacked on a vote request.
     *
     * @param lastTerm the term of the election coordinator's last entry
     * @param first whether this is the group's first election
     */
    record Candidacy(long lastTerm, boolean first) implements Note {}

    /** Marks an append response from a blank replica, which must not count towards a commit. */
    record Uncounted() implements Note {}

    /** Piggybacked on an append whose entries may have been compacted; see {@link io.gokafka.raft.replica.PurgeCheck}. */
    record Purged(long below) implements Note {}

    /** The leader asks whether its term is still the latest. */
    record Confirm(long term, long round) implements Note {}

    /** The response to {@link Confirm}: the sender is not blank and knows of no later term. */
    record Confirmed(long term, long round) implements Note {}

    /** A blank replica asks how much of the log it needs before it may vote and count towards commits; see {@link Refill}. */
    record GoalWanted(long term, long nonce) implements Note {}

    /** The response to {@link GoalWanted}: the replica that sent this nonce counts once it has the log up to {@code index}. */
    record Goal(long term, long nonce, long index) implements Note {}

    /** A former leader asks its successor to finish a change of voters. */
    record ChangeVoters(long term, List<BrokerId> voters) implements Note {}

    /** A message of the code that both consensus plugins share: unclean elections, doubt and throttles. */
    record Common(RaftMessage message) implements Note {}

    /** Puts this note on a message. */
    default Message on(Message message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(32);
        try {
            write(new DataOutputStream(bytes));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return message.putHeader(HEADER_ID, new RpcHeader(bytes.toByteArray()));
    }

    /** The note on a message; empty when there is none, or when this version cannot read it. */
    static Optional<Note> of(Message message) {
        Header header = message.getHeader(HEADER_ID);
        if (!(header instanceof RpcHeader note)) {
            return Optional.empty();
        }
        try {
            return Optional.of(read(new DataInputStream(new ByteArrayInputStream(note.encoded()))));
        } catch (IOException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void write(DataOutput out) throws IOException {
        switch (this) {
            case Standing standing -> {
                write(out, 0, standing.term());
                out.writeBoolean(standing.wantsAnswer());
                writeBrokers(out, standing.leader().stream().toList());
                out.writeBoolean(standing.voter());
                out.writeBoolean(standing.blank());
                out.writeBoolean(standing.mayBegin());
                out.writeLong(standing.lastTerm());
                if (!standing.coordinators().isEmpty()) {
                    writeBrokers(out, standing.coordinators());
                }
            }
            case Leaving _ -> write(out, 1);
            case Candidacy(long lastTerm, boolean first) -> {
                write(out, 2, lastTerm);
                out.writeBoolean(first);
            }
            case Uncounted _ -> write(out, 3);
            case Confirm(long term, long round) -> write(out, 4, term, round);
            case Confirmed(long term, long round) -> write(out, 5, term, round);
            case GoalWanted(long term, long nonce) -> write(out, 6, term, nonce);
            case Goal(long term, long nonce, long index) -> write(out, 7, term, nonce, index);
            case ChangeVoters(long term, List<BrokerId> voters) -> {
                write(out, 8, term);
                writeBrokers(out, voters);
            }
            case Purged(long below) -> write(out, 10, below);
            case Common(RaftMessage message) -> {
                write(out, 9);
                out.write(MessageCodec.encode(message));
            }
        }
    }

    private static Note read(DataInputStream in) throws IOException {
        byte kind = in.readByte();
        return switch (kind) {
            case 0 ->
                new Standing(
                        in.readLong(),
                        in.readBoolean(),
                        readBrokers(in).stream().findFirst(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readBoolean(),
                        in.readLong(),
                        in.available() > 0 ? readBrokers(in) : List.of());
            case 1 -> new Leaving();
            case 2 -> new Candidacy(in.readLong(), in.readBoolean());
            case 3 -> new Uncounted();
            case 4 -> new Confirm(in.readLong(), in.readLong());
            case 5 -> new Confirmed(in.readLong(), in.readLong());
            case 6 -> new GoalWanted(in.readLong(), in.readLong());
            case 7 -> new Goal(in.readLong(), in.readLong(), in.readLong());
            case 8 -> new ChangeVoters(in.readLong(), readBrokers(in));
            case 9 -> new Common(MessageCodec.decode(in.readAllBytes()));
            case 10 -> new Purged(in.readLong());
            default -> throw new IOException("unknown note kind " + kind);
        };
    }

    private static void write(DataOutput out, int kind, long... numbers) throws IOException {
        out.writeByte(kind);
        for (long number : numbers) {
            out.writeLong(number);
        }
    }

    /** Writes a list of brokers. */
    static void writeBrokers(DataOutput out, List<BrokerId> brokers) throws IOException {
        out.writeShort(brokers.size());
        for (BrokerId broker : brokers) {
            out.writeUTF(broker.value());
        }
    }

    /** Reads what {@link #writeBrokers} wrote. */
    static List<BrokerId> readBrokers(DataInput in) throws IOException {
        List<BrokerId> brokers = new ArrayList<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            brokers.add(new BrokerId(in.readUTF()));
        }
        return List.copyOf(brokers);
    }
}
