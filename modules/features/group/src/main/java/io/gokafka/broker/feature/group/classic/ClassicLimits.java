package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.RequestException;
import java.util.Map;
import java.util.Optional;

/** Size limits for classic groups and their members. A generation is stored as one record, which must fit in a batch. */
public final class ClassicLimits {
    /** The maximum size of a stored generation, in bytes. */
    static final int MAX_GENERATION = 900_000;

    /** The maximum number of protocols per member. Clients have two or three. */
    static final int MAX_PROTOCOLS = 50;

    /** The longest name that Kafka's protocol can carry, in characters; a generation may have less room. */
    private static final int MAX_NAME = Short.MAX_VALUE;

    /** An upper bound on the size of the lengths and times of one member, or of the group. */
    private static final int OVERHEAD = 64;

    /** An upper bound on the size of a non-ASCII character. */
    private static final int CHARACTER = 3;

    private ClassicLimits() {}

    /** Runs the checks that do not depend on the group. Throws a {@link RequestException} that says what is allowed. */
    public static void check(JoinGroup request) {
        checkName("protocol type", request.protocolType());
        if (request.protocols().size() > MAX_PROTOCOLS) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the member lists " + request.protocols().size() + " protocols; the maximum is " + MAX_PROTOCOLS);
        }
        request.protocols().forEach(p -> checkName("protocol name", p.name()));
        request.instanceId().ifPresent(name -> {
            checkName("instance ID", name);
            if (name.isEmpty()) {
                throw new RequestException(
                        ErrorCode.INVALID_REQUEST, "instance ID is empty; it must be 1 to " + MAX_NAME + " characters");
            }
        });
    }

    private static void checkName(String what, String name) {
        if (name.length() > MAX_NAME || name.codePoints().anyMatch(ClassicLimits::isHalf)) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    what + " must be valid Unicode and at most " + MAX_NAME + " characters long (it has "
                            + name.length() + ")");
        }
    }

    // An unpaired surrogate would be stored as a replacement character.
    private static boolean isHalf(int codePoint) {
        return Character.getType(codePoint) == Character.SURROGATE;
    }

    /** An upper bound on a generation's size in bytes. */
    static long bytes(ClassicGeneration generation) {
        long bytes =
                OVERHEAD + text(generation.protocolType()) + text(generation.protocol()) + text(generation.leader());
        for (Map.Entry<String, ClassicMember> member : generation.members().entrySet()) {
            bytes += bytes(member.getKey(), member.getValue());
        }
        return bytes;
    }

    /** An upper bound on a member's size in bytes. */
    static long bytes(String id, ClassicMember member) {
        long bytes = OVERHEAD
                + text(id)
                + text(member.instanceId())
                + text(member.clientId())
                + text(member.remote())
                + member.assignment().length;
        for (JoinGroup.Protocol protocol : member.protocols()) {
            bytes += text(protocol.name()) + protocol.metadata().length + OVERHEAD;
        }
        return bytes;
    }

    private static long text(Optional<String> text) {
        return text.map(ClassicLimits::text).orElse(0L);
    }

    private static long text(String text) {
        long bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            bytes += text.charAt(i) < 0x80 ? 1 : CHARACTER;
        }
        return bytes;
    }
}
