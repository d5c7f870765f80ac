package io.gokafka.api.request;

import io.gokafka.api.stability.Internal;
import java.security.MessageDigest;
import java.util.Arrays;

/**
 * By what a broker tells that another broker of its cluster asks, and no client. Only a transport that brokers use among themselves carries
 * it; it is never shown. Comparing two takes the same time wherever they differ. Immutable.
 */
@Internal
public final class BrokerProof {
    /** What a client has: no proof. */
    public static final BrokerProof NONE = new BrokerProof(new byte[0]);

    private final byte[] bytes;

    private BrokerProof(byte[] bytes) {
        this.bytes = bytes;
    }

    /** The proof that is made of some bytes; none of no bytes. */
    public static BrokerProof of(byte[] bytes) {
        return bytes.length == 0 ? NONE : new BrokerProof(bytes.clone());
    }

    /** The bytes, for a transport; empty when there is none. */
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

    /** Without the bytes, as it may be logged. */
    @Override
    public String toString() {
        return bytes.length == 0 ? "none" : "hidden";
    }
}
