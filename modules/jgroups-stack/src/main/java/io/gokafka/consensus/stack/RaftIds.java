package io.gokafka.consensus.stack;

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
 * Maps between JGroups addresses and broker IDs. A broker gets a new address each time it starts. The address carries the broker ID under
 * the key {@code raft-id}, where JGroups-raft looks for it.
 *
 * <p>An address also carries its broker's wire version, which is 0 or more. A message introduced in version N may be sent only to peers of
 * version N or later. Brokers preserve address keys that they do not recognise.
 */
public final class RaftIds {
    /** This broker's wire version. Raise it when adding a message type or field. */
    public static final int WIRE_VERSION = 2;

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

    /** Whether the address belongs to a broker on one of these data directories; false if it carries no directory. */
    static boolean runsOnAny(Address address, Set<UUID> directories) {
        byte[] mark = address instanceof ExtendedUUID uuid ? uuid.get(DIRECTORY_KEY) : null;
        return mark != null && directories.stream().anyMatch(directory -> Arrays.equals(mark, markOf(directory)));
    }

    /** A 48-bit digest of the directory ID, in Base64 because addresses are logged. */
    private static byte[] markOf(UUID directory) {
        byte[] bits = ByteBuffer.allocate(Long.BYTES)
                .putLong(directory.getMostSignificantBits() ^ directory.getLeastSignificantBits())
                .array();
        return Base64.getUrlEncoder().encode(Arrays.copyOfRange(bits, 2, Long.BYTES));
    }

    /** The wire version in an address: 0 if it carries none, and empty if it is not a broker's address. */
    public static OptionalInt wireVersionOf(@Nullable Address address) {
        if (!(address instanceof ExtendedUUID uuid) || uuid.get(ID_KEY) == null) {
            return OptionalInt.empty();
        }
        byte[] version = uuid.get(VERSION_KEY);
        return OptionalInt.of(version == null || version.length == 0 ? 0 : Math.max(0, version[0] - ZERO));
    }

    /** The broker that an address belongs to; empty if it is not a broker's address. */
    public static Optional<BrokerId> brokerOf(@Nullable Address address) {
        byte[] id = address instanceof ExtendedUUID uuid ? uuid.get(ID_KEY) : null;
        if (id == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BrokerId(new String(id, StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return Optional.empty(); // not a valid broker ID
        }
    }
}
