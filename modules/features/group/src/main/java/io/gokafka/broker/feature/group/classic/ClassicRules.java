package io.gokafka.broker.feature.group.classic;

import io.gokafka.broker.feature.group.timeout.MemberTimeouts;
import java.util.function.Supplier;

/**
 * What all classic groups of a coordinator have in common.
 *
 * @param settings what an operator has set
 * @param maxMembers the most members of one group
 * @param times the clocks
 * @param timeouts logs and counts the members that time out
 * @param uniqueness makes what tells the ids of members apart; never twice the same
 */
public record ClassicRules(
        ClassicSettings settings, int maxMembers, Times times, MemberTimeouts timeouts, Supplier<String> uniqueness) {
    /** An id is checked like a group's name wherever it comes back: no more than 249 printable characters. */
    private static final int MAX_PREFIX = 200;

    /** A new id, which begins with something that people know. */
    String newMemberId(String prefix) {
        return newMemberId(prefix, uniqueness.get());
    }

    /** The same, with what tells it apart. */
    public static String newMemberId(String prefix, String unique) {
        StringBuilder id = new StringBuilder();
        prefix.codePoints()
                .limit(MAX_PREFIX / 2)
                .map(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE ? '_' : c)
                .forEach(id::appendCodePoint);
        return id.append('-').append(unique).toString();
    }
}
