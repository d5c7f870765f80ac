package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes a {@link Member}, after its version.
 *
 * <pre>
 * 1   client ID, remote, rebalance timeout in ms, [topic], epoch, previous epoch, assigned, revoking
 * 2   the same, then instance ID?, rack?, pattern?, assignor?, and 0, or 1 and for a classic-protocol
 *     member: session timeout in ms, [name, metadata]
 * ?   0 if absent, otherwise 1 and the string
 * </pre>
 */
public final class MemberCodec {
    public static final int VERSION = 2;

    private MemberCodec() {}

    public static ByteWriter write(ByteWriter to, Member member) {
        to.text(member.identity().clientId())
                .text(member.identity().remote())
                .number(member.rebalanceTimeout().toMillis())
                .texts(member.subscription().topics())
                .number(member.epoch())
                .number(member.previousEpoch())
                .partitions(member.assigned())
                .partitions(member.revoking())
                .optional(member.identity().instanceId())
                .optional(member.identity().rack())
                .optional(member.subscription().pattern())
                .optional(member.subscription().assignor())
                .number(member.classic().isPresent() ? 1 : 0);
        member.classic().ifPresent(traits -> write(to, traits));
        return to;
    }

    public static Member read(ByteReader from, int version) {
        String clientId = from.text();
        String remote = from.text();
        Duration rebalanceTimeout = Duration.ofMillis(from.number());
        var topics = from.texts();
        int epoch = from.integer();
        int previousEpoch = from.integer();
        var assigned = from.partitions();
        var revoking = from.partitions();
        boolean more = version > 1;
        Optional<String> none = Optional.empty();
        Identity who = new Identity(clientId, remote, more ? from.optional() : none, more ? from.optional() : none);
        Subscription wants = new Subscription(topics, more ? from.optional() : none, more ? from.optional() : none);
        Optional<ClassicTraits> classic = more && from.integer() == 1 ? Optional.of(traits(from)) : Optional.empty();
        return new Member(who, rebalanceTimeout, wants, epoch, previousEpoch, assigned, revoking, classic);
    }

    private static void write(ByteWriter to, ClassicTraits traits) {
        to.number(traits.sessionTimeout().toMillis()).number(traits.protocols().size());
        traits.protocols().forEach(p -> to.text(p.name()).bytes(p.metadata()));
    }

    private static ClassicTraits traits(ByteReader from) {
        Duration session = Duration.ofMillis(from.number());
        List<JoinGroup.Protocol> protocols = new ArrayList<>();
        for (int left = from.length(); left > 0; left--) {
            protocols.add(new JoinGroup.Protocol(from.text(), from.bytes()));
        }
        return new ClassicTraits(session, protocols);
    }
}
