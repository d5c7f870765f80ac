package io.gokafka.raft.health;

import io.gokafka.api.BrokerId;
import io.gokafka.api.consensus.ClusterHealth.Suspicion;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The wire format of a {@link Heartbeat}. The decoder ignores any bytes after the fields that it knows. */
public final class HeartbeatCodec {
    /** The padding of a probe, which is larger than a jumbo frame. */
    static final int PROBE_BYTES = 10_000;

    private static final List<Heartbeat.Kind> KINDS = List.of(Heartbeat.Kind.values());

    private HeartbeatCodec() {}

    /** Encodes a heartbeat. */
    public static byte[] encode(Heartbeat heartbeat) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try {
            DataOutputStream out = new DataOutputStream(bytes);
            out.writeByte(KINDS.indexOf(heartbeat.kind()));
            out.writeBoolean(heartbeat.hearsYou());
            write(heartbeat.report(), out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (heartbeat.kind() == Heartbeat.Kind.PROBE) {
            bytes.writeBytes(new byte[PROBE_BYTES]);
        }
        return bytes.toByteArray();
    }

    private static void write(Heartbeat.Report report, DataOutput out) throws IOException {
        write(report.reaches(), out);
        out.writeInt(report.syncMillis());
        out.writeBoolean(report.isStopping());
        out.writeShort(report.complaints().size());
        for (Map.Entry<BrokerId, Heartbeat.Complaint> each : report.complaints().entrySet()) {
            out.writeUTF(each.getKey().value());
            out.writeUTF(each.getValue().reason().name());
            out.writeBoolean(each.getValue().isOngoing());
        }
        write(report.thawed(), out);
    }

    private static void write(Set<BrokerId> brokers, DataOutput out) throws IOException {
        out.writeShort(brokers.size());
        for (BrokerId broker : brokers) {
            out.writeUTF(broker.value());
        }
    }

    /**
     * Decodes a heartbeat.
     *
     * @throws IOException if the bytes are not a valid heartbeat
     */
    public static Heartbeat decode(byte[] bytes, int offset, int length) throws IOException {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, offset, length));
        try {
            return new Heartbeat(KINDS.get(in.readUnsignedByte()), in.readBoolean(), readReport(in));
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("unknown value in heartbeat", e);
        }
    }

    private static Set<BrokerId> readBrokers(DataInput in) throws IOException {
        Set<BrokerId> brokers = new HashSet<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            brokers.add(new BrokerId(in.readUTF()));
        }
        return brokers;
    }

    private static Heartbeat.Report readReport(DataInputStream in) throws IOException {
        Set<BrokerId> reaches = readBrokers(in);
        int syncMillis = in.readInt();
        boolean isStopping = in.readBoolean();
        Map<BrokerId, Heartbeat.Complaint> complaints = new HashMap<>();
        for (int left = in.readUnsignedShort(); left > 0; left--) {
            BrokerId broker = new BrokerId(in.readUTF());
            String name = in.readUTF();
            boolean isOngoing = in.readBoolean();
            for (Suspicion reason : Suspicion.values()) { // a later version may have further reasons
                if (reason.name().equals(name)) {
                    complaints.put(broker, new Heartbeat.Complaint(reason, isOngoing));
                }
            }
        }
        return new Heartbeat.Report(reaches, syncMillis, isStopping, complaints, readBrokers(in));
    }
}
