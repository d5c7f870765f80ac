package io.gokafka.broker.feature.group.consumer;

import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.state.Identity;
import io.gokafka.broker.feature.group.state.Subscription;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Extracts the stored description of a member from its request. Pure. */
public final class MemberDescriptions {
    private static final int MAX_LABEL = 256;

    private MemberDescriptions() {}

    public static Identity identity(RequestContext caller, Optional<String> instanceId, Optional<String> rack) {
        return new Identity(
                label(caller.clientId()), label(caller.remote()), instanceId, rack.map(MemberDescriptions::label));
    }

    public static Duration rebalanceTimeout(Duration wished) {
        Duration max = GroupSettings.MAX_REBALANCE_TIMEOUT;
        return wished.compareTo(max) <= 0 ? wished : max;
    }

    /** Applies a request, which only carries the changed fields, to a subscription. */
    public static Subscription changed(Subscription before, GroupHeartbeat request) {
        SortedSet<String> names =
                request.topics().<SortedSet<String>>map(TreeSet::new).orElse(before.topics());
        Optional<String> pattern = request.extras().topicPattern().isPresent()
                ? request.extras().topicPattern().filter(text -> !text.isEmpty())
                : before.pattern();
        return new Subscription(names, pattern, request.extras().assignor().or(before::assignor));
    }

    private static String label(String text) {
        return text.length() <= MAX_LABEL ? text : text.substring(0, MAX_LABEL);
    }
}
