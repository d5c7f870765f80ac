package io.gokafka.consensus.jgroups.stack;

import io.gokafka.api.BrokerId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.jgroups.Address;
import org.jgroups.util.ExtendedUUID;
import org.jspecify.annotations.Nullable;

/**
 * JGroups addresses and broker ids. Every start of a broker has a new address; its broker id stands in the address under
 * the key {@code raft-id}, where JGroups-raft looks for it.
 *
 * <p>An address also tells which messages between brokers its broker understands, as a version number of 0 or more. A broker may send a
 * message that came with version N only to peers of version N or later. A broker passes on keys of an address that it does not know.
 */
public final class RaftIds {
    /** What this broker understands. Raise it when a message gets a new kind or field. */
    public static final int WIRE_VERSION = 2;

    private static final int VERSION_OF_HEARTBEATS = 2;

    private static final byte[] ID_KEY = "raft-id".getBytes(StandardCharsets.UTF_8);
    private static final byte[] VERSION_KEY = {'v'}; // short: an address is part of each message
    private static final byte[] DIRECTORY_KEY = {'d'};
    private static final int ZERO = '0'; // the version is a character, as addresses are logged

    private RaftIds() {}

    /** A new address for a broker. */
    public static Address newAddress(BrokerId broker) {
        return ExtendedUUID.randomUUID(broker.value())
                .put(ID_KEY, broker.value().getBytes(StandardCharsets.UTF_8))
                .put(VERSION_KEY, new byte[] {(byte) (ZERO + WIRE_VERSION)});
    }

    /** An address that depends only on its arguments, and that no running broker has. */
    public static Address addressOf(BrokerId broker, long start) {
        byte[] id = broker.value().getBytes(StandardCharsets.UTF_8);
        return new ExtendedUUID(broker.value().hashCode(), start).put(ID_KEY, id);
    }

    /** A new address for a broker that can be fenced by its data directory. */
    static Address newAddress(BrokerId broker, UUID directory) {
        return ((ExtendedUUID) newAddress(broker)).put(DIRECTORY_KEY, markOf(directory));
    }

    /** Whether the broker of an address runs on one of some data directories; false when the address does not say. */
    static boolean runsOnAny(Address address, Set<UUID> directories) {
        byte[] mark = address instanceof ExtendedUUID uuid ? uuid.get(DIRECTORY_KEY) : null;
        return mark != null && directories.stream().anyMatch(directory -> Arrays.equals(mark, markOf(directory)));
    }

    /** 48 random bits, as letters and digits: addresses are logged. */
    private static byte[] markOf(UUID directory) {
        byte[] bits = ByteBuffer.allocate(Long.BYTES)
                .putLong(directory.getMostSignificantBits() ^ directory.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().encode(Arrays.copyOfRange(bits, 2, Long.BYTES));
    }

    /** What the broker of an address understands: 0 when the address does not say; empty for an address of something else. */
    public static OptionalInt wireVersionOf(@Nullable Address address) {
        if (!(address instanceof ExtendedUUID uuid) || uuid.get(ID_KEY) == null) {
            return OptionalInt.empty();
        }
        byte[] version = uuid.get(VERSION_KEY);
        return OptionalInt.of(version == null || version.length == 0 ? 0 : Math.max(0, version[0] - ZERO));
    }

    /** Whether the broker of an address exchanges heartbeats with each peer. Earlier versions know only the view of JGroups. */
    static boolean hasHeartbeats(Address address) {
        return wireVersionOf(address).orElse(0) >= VERSION_OF_HEARTBEATS;
    }

    /** The broker that an address belongs to; empty for an address of something else. */
    public static Optional<BrokerId> brokerOf(@Nullable Address address) {
        byte[] id = address instanceof ExtendedUUID uuid ? uuid.get(ID_KEY) : null;
        if (id == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BrokerId(new String(id, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // a member that is no broker
        }
    }
}
