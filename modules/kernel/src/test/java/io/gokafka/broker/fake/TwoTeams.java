package io.gokafka.broker.fake;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.FairShares;
import java.util.List;
import java.util.stream.Stream;

/** A cluster in which the users {@code shop} and {@code bank} have the prefixes {@code shop.} and {@code bank.}. */
public final class TwoTeams {
    private TwoTeams() {}

    /** Divides a limit among the names of those teams. */
    public static FairShare share() {
        List<Acl> acls = Stream.of("shop", "bank")
                .map(user -> Acl.allow(user, Operation.ALL, ResourceType.TOPIC, user + ".*"))
                .toList();
        return new FairShares(() -> acls, Long.MAX_VALUE).of(ResourceType.TOPIC);
    }
}
