package io.gokafka.raft.message;

import io.gokafka.api.BrokerId;
import io.gokafka.raft.rules.LogEnd;
import io.gokafka.raft.rules.VoteRules.Kind;
import io.gokafka.raft.rules.VoteRules.Verdict;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The wire format of a {@link RaftMessage}: a version byte, a type byte, then the fields. */
public final class MessageCodec {
    private static final int VERSION = 2;
    /** Positions in these lists are part of the wire format, so only append to them. */
    private static final List<Kind> KINDS = List.of(Kind.PRE_VOTE, Kind.VOTE, Kind.FIRST_VOTE);

    private static final List<Verdict> VERDICTS = List.of(Verdict.GRANTED, Verdict.LED, Verdict.STALE, Verdict.BLANK);
    private static final int MAX_VOTERS = 1000;

    private MessageCodec() {}

    /** Encodes a message. */
    public static byte[] encode(RaftMessage message) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(64);
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(VERSION);
            write(message, out);
        } catch (IOException e) {
            throw new UncheckedIOException(e); // not from a byte array
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a message.
     *
     * @throws IOException if the bytes are not a valid message of this version
     */
    public static RaftMessage decode(byte[] bytes) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            int version = in.readUnsignedByte();
            if (version != VERSION) {
                throw new IOException("unsupported consensus message version " + version + ": expected " + VERSION);
            }
            return read(in);
        } catch (EOFException e) {
            throw new IOException("consensus message of " + bytes.length + " bytes is truncated", e);
        } catch (IllegalArgumentException e) {
            throw new IOException("malformed consensus message", e);
        }
    }

    private static void write(RaftMessage message, DataOutputStream out) throws IOException {
        switch (message) {
            case RaftMessage.AppendEntries m -> writeAppend(m, out);
            case RaftMessage.AppendAck m -> {
                start(out, 2, m.term(), m.seq(), m.match());
                out.writeBoolean(m.voting());
            }
            case RaftMessage.AppendNack m -> start(out, 3, m.term(), m.seq(), m.tryAt());
            case RaftMessage.InstallSnapshot m -> writeInstall(m, out);
            case RaftMessage.InstallAck m -> start(out, 5, m.term(), m.seq(), m.received());
            case RaftMessage.VoteRequest m -> start(out, 6, m.term(), KINDS.indexOf(m.kind()));
            case RaftMessage.VoteResponse m -> {
                start(out, 7, m.term(), m.asked(), m.end().term(), m.end().index());
                out.writeByte(KINDS.indexOf(m.kind()));
                out.writeByte(VERDICTS.indexOf(m.verdict()));
                writeBrokers(m.voters(), out);
                writeBroker(m.leader(), out);
            }
            case RaftMessage.Elected m -> start(out, 8, m.term());
            case RaftMessage.LeaderQuery m -> start(out, 9, m.term());
            case RaftMessage.LeaderHint m -> {
                start(out, 10, m.term());
                writeBroker(m.leader(), out);
            }
            case RaftMessage.Resign m -> {
                start(out, 11, m.term());
                out.writeBoolean(m.leaves());
            }
            case RaftMessage.Throttled m -> {
                start(out, 12, m.term());
                out.writeInt(m.bytes());
                out.writeBoolean(m.forced());
            }
            case RaftMessage.ThrottleDebt m -> start(out, 13, m.term(), m.bytes());
        }
    }

    private static RaftMessage read(DataInputStream in) throws IOException {
        int type = in.readUnsignedByte();
        long term = in.readLong();
        return switch (type) {
            case 1, 14 -> readAppend(term, type == 14, in);
            case 2 -> new RaftMessage.AppendAck(term, in.readLong(), in.readLong(), in.readBoolean());
            case 3 -> new RaftMessage.AppendNack(term, in.readLong(), in.readLong());
            case 4 -> readInstall(term, in);
            case 5 -> new RaftMessage.InstallAck(term, in.readLong(), (int) in.readLong());
            case 6 -> new RaftMessage.VoteRequest(term, constant(KINDS, (int) in.readLong()));
            case 7 -> readBallot(term, in);
            case 8 -> new RaftMessage.Elected(term);
            case 9 -> new RaftMessage.LeaderQuery(term);
            case 10 -> new RaftMessage.LeaderHint(term, readBroker(in));
            case 11 -> new RaftMessage.Resign(term, in.readBoolean());
            case 12 -> new RaftMessage.Throttled(term, in.readInt(), in.readBoolean());
            case 13 -> new RaftMessage.ThrottleDebt(term, in.readLong());
            default -> throw new IOException("unknown consensus message type " + type);
        };
    }

    private static void writeAppend(RaftMessage.AppendEntries m, DataOutputStream out) throws IOException {
        boolean isPurged = m.purgedBelow() != 0;
        start(out, isPurged ? 14 : 1, m.term(), m.seq(), m.prevIndex(), m.prevTerm(), m.commit(), m.count());
        out.writeBoolean(m.reply());
        if (isPurged) {
            out.writeLong(m.purgedBelow());
        }
    }

    private static RaftMessage readAppend(long term, boolean isPurged, DataInputStream in) throws IOException {
        long seq = in.readLong();
        long prevIndex = in.readLong();
        long prevTerm = in.readLong();
        long commit = in.readLong();
        return new RaftMessage.AppendEntries(
                term, seq, prevIndex, prevTerm, in.readLong(), commit, in.readBoolean(), isPurged ? in.readLong() : 0);
    }

    private static RaftMessage readBallot(long term, DataInputStream in) throws IOException {
        long asked = in.readLong();
        LogEnd end = new LogEnd(in.readLong(), in.readLong());
        Kind kind = constant(KINDS, in.readUnsignedByte());
        Verdict verdict = constant(VERDICTS, in.readUnsignedByte());
        return new RaftMessage.VoteResponse(term, asked, kind, verdict, end, readBrokers(in), readBroker(in));
    }

    private static void writeInstall(RaftMessage.InstallSnapshot m, DataOutputStream out) throws IOException {
        RaftMessage.InstallSnapshot.Head h = m.head();
        start(out, 4, m.term(), m.seq(), h.firstIndex(), h.startOffset(), h.previousTerm());
        longs(out, h.index(), h.snapshotTerm(), h.offset());
        out.writeInt(h.total());
        out.writeInt(m.position());
        writeBrokers(h.voters(), out);
    }

    private static RaftMessage readInstall(long term, DataInputStream in) throws IOException {
        long seq = in.readLong();
        long[] at = new long[6];
        for (int i = 0; i < at.length; i++) {
            at[i] = in.readLong();
        }
        int total = in.readInt();
        int position = in.readInt();
        if (total < 0 || position < 0 || position > total) {
            throw new IOException("malformed consensus message: snapshot of " + total + " bytes");
        }
        List<BrokerId> voters = readBrokers(in);
        return new RaftMessage.InstallSnapshot(
                term,
                seq,
                new RaftMessage.InstallSnapshot.Head(at[0], at[1], at[2], at[3], at[4], at[5], voters, total),
                position);
    }

    private static void start(DataOutputStream out, int type, long... fields) throws IOException {
        out.writeByte(type);
        longs(out, fields);
    }

    private static void longs(DataOutputStream out, long... fields) throws IOException {
        for (long field : fields) {
            out.writeLong(field);
        }
    }

    private static void writeBrokers(List<BrokerId> brokers, DataOutputStream out) throws IOException {
        out.writeInt(brokers.size());
        for (BrokerId broker : brokers) {
            out.writeUTF(broker.value());
        }
    }

    private static List<BrokerId> readBrokers(DataInputStream in) throws IOException {
        int count = in.readInt();
        if (count < 0 || count > MAX_VOTERS) {
            throw new IOException("malformed consensus message: " + count + " voters");
        }
        List<BrokerId> brokers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            brokers.add(new BrokerId(in.readUTF()));
        }
        return List.copyOf(brokers);
    }

    private static void writeBroker(Optional<BrokerId> broker, DataOutputStream out) throws IOException {
        out.writeUTF(broker.map(BrokerId::value).orElse(""));
    }

    private static Optional<BrokerId> readBroker(DataInputStream in) throws IOException {
        String value = in.readUTF();
        return value.isEmpty() ? Optional.empty() : Optional.of(new BrokerId(value));
    }

    private static <E> E constant(List<E> constants, int ordinal) throws IOException {
        if (ordinal < 0 || ordinal >= constants.size()) {
            throw new IOException("malformed consensus message: " + ordinal);
        }
        return constants.get(ordinal);
    }
}
