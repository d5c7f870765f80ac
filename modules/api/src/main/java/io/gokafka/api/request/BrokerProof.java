package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * A secret which proves that a request comes from another broker of the cluster rather than from a client. Only inter-broker transports
 * carry it, and it is never displayed. Comparison takes constant time. Immutable.
 */
@Internal
public final class BrokerProof {
    /** The absence of a proof, which is what clients have. */
    public static final BrokerProof NONE = new BrokerProof(new byte[0]);

    private final byte[] bytes;

    private BrokerProof(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Creates a proof from its bytes. An empty array means no proof. */
    public static BrokerProof of(byte[] bytes) {
        return bytes.length == 0 ? NONE : new BrokerProof(bytes.clone());
    }

    /** The bytes for a transport to send; empty if there is no proof. */
    public byte[] toBytes() {
        return bytes.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof BrokerProof proof && MessageDigest.isEqual(bytes, proof.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Omits the bytes, because the result may be logged. */
    @Override
    public String toString() {
        return bytes.length == 0 ? "none" : "hidden";
    }
}
