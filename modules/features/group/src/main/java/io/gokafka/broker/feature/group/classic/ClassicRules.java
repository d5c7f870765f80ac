package io.gokafka.broker.feature.group.classic;

import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import java.util.function.Supplier;

/**
 * What all classic groups of a coordinator share.
 *
 * @param settings the operator's settings
 * @param maxMembers the maximum number of members per group
 * @param times the clocks
 * @param timeouts logs and counts the members that time out
 * @param uniqueness supplies the unique part of member IDs, and never repeats
 */
public record ClassicRules(
        ClassicSettings settings,
        int maxMembers,
        ClassicClock times,
        MemberTimeouts timeouts,
        Supplier<String> uniqueness) {
    /** Member IDs are validated like group names when clients send them back: at most 249 printable characters. */
    private static final int MAX_PREFIX = 200;

    /** A new member ID with a recognizable prefix. */
    String newMemberId(String prefix) {
        return newMemberId(prefix, uniqueness.get());
    }

    /** A new member ID with the given unique part. */
    public static String newMemberId(String prefix, String unique) {
        StringBuilder id = new StringBuilder();
        prefix.codePoints()
                .limit(MAX_PREFIX / 2)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '_' : c)
                .forEach(id::appendCodePoint);
        return id.append('-').append(unique).toString();
    }
}
