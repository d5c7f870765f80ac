package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.CheckPrefixLimits;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.broker.codec.StoredInput;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.state.FeatureLevel;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * A topic prefix with its limits, as stored in the metadata. Immutable.
 *
 * @param name the prefix; empty for all topics
 * @param limits empty in the record that removes the prefix
 * @param bytesWhenFull the topics' size when they reached their byte limit; 0 while they have room
 */
record Prefix(String name, Map<PrefixLimit, Long> limits, long bytesWhenFull) implements ClusterRecord.OfFeature {
    static final MetadataPart.Kind KIND = new MetadataPart.Kind(72, 1, FeatureLevel.BASE);

    Prefix {
        limits = Collections.unmodifiableMap(new TreeMap<>(limits));
    }

    /** A limit that is not set has a value that allows everything. */
    long limit(PrefixLimit kind) {
        return limits.getOrDefault(kind, kind == PrefixLimit.MIN_REPLICATION_FACTOR ? 0 : Long.MAX_VALUE);
    }

    boolean isFull() {
        return bytesWhenFull >= limit(PrefixLimit.MAX_BYTES);
    }

    /** This prefix once its topics store this many bytes. */
    Prefix storing(long bytes) {
        return new Prefix(name, limits, bytes >= limit(PrefixLimit.MAX_BYTES) ? bytes : 0);
    }

    /** The prefix as it is written in ACLs and commands. */
    String pattern() {
        return name + "*";
    }

    /** Names a limit with its value. */
    String describe(PrefixLimit kind) {
        return kind.key() + " for prefix '" + pattern() + "' is " + kind.text(limit(kind));
    }

    /** An error message with the request, the limit, what the client can do, and who can change the limit. */
    String rejection(String cause, PrefixLimit kind, String remedy) {
        return cause + ", but " + describe(kind) + ". " + remedy + ". An administrator can change the limit: "
                + CheckPrefixLimits.Violation.REMEDY + " '" + pattern() + "' --" + kind.key() + " VALUE";
    }

    @Override
    public MetadataPart.Kind writeTo(DataOutputStream out) throws IOException {
        out.writeUTF(name);
        out.writeLong(bytesWhenFull);
        out.writeInt(limits.size());
        for (Map.Entry<PrefixLimit, Long> limit : limits.entrySet()) {
            out.writeUTF(limit.getKey().name());
            out.writeLong(limit.getValue());
        }
        return KIND;
    }

    static Prefix read(DataInputStream in) throws IOException {
        String name = in.readUTF();
        long bytesWhenFull = in.readLong();
        Map<PrefixLimit, Long> limits = new EnumMap<>(PrefixLimit.class);
        for (int left = StoredInput.count(in); left > 0; left--) {
            limits.put(PrefixLimit.valueOf(in.readUTF()), in.readLong());
        }
        StoredInput.end(in);
        return new Prefix(name, limits, bytesWhenFull);
    }
}
