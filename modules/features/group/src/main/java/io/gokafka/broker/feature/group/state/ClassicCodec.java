package io.gokafka.broker.feature.group.state;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.classic.ClassicMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Encodes a {@link ClassicGeneration}. After the version come its number, protocol type, protocol, leader, empty-since time and member
 * count. Each member has its ID, instance ID, client ID, address, session and rebalance timeouts in ms, protocol count, each protocol's
 * name and metadata, and its assignment. An optional string is a count of 0 or 1, followed by the text.
 */
public final class ClassicCodec {
    private ClassicCodec() {}

    public static ByteWriter write(ByteWriter to, ClassicGeneration generation) {
        to.number(generation.number()).text(generation.protocolType());
        optional(to, generation.protocol());
        optional(to, generation.leader());
        to.number(generation.emptySince()).number(generation.members().size());
        generation.members().forEach((id, member) -> write(to.text(id), member));
        return to;
    }

    private static void write(ByteWriter to, ClassicMember member) {
        optional(to, member.instanceId());
        to.text(member.clientId())
                .text(member.remote())
                .number(member.sessionTimeout().toMillis())
                .number(member.rebalanceTimeout().toMillis())
                .number(member.protocols().size());
        member.protocols().forEach(p -> to.text(p.name()).bytes(p.metadata()));
        to.bytes(member.assignment());
    }

    public static ClassicGeneration read(ByteReader from) {
        int number = from.integer();
        String protocolType = from.text();
        Optional<String> protocol = optional(from);
        Optional<String> leader = optional(from);
        long emptySince = from.number();
        SortedMap<String, ClassicMember> members = new TreeMap<>();
        for (int left = from.length(); left > 0; left--) {
            members.put(from.text(), member(from));
        }
        return new ClassicGeneration(number, protocolType, protocol, leader, emptySince, members);
    }

    private static ClassicMember member(ByteReader from) {
        Optional<String> instanceId = optional(from);
        String clientId = from.text();
        String remote = from.text();
        Duration session = Duration.ofMillis(from.number());
        Duration rebalance = Duration.ofMillis(from.number());
        List<JoinGroup.Protocol> protocols = new ArrayList<>();
        for (int left = from.length(); left > 0; left--) {
            protocols.add(new JoinGroup.Protocol(from.text(), from.bytes()));
        }
        return new ClassicMember(instanceId, clientId, remote, session, rebalance, protocols, from.bytes());
    }

    private static void optional(ByteWriter to, Optional<String> text) {
        to.number(text.isPresent() ? 1 : 0);
        text.ifPresent(to::text);
    }

    private static Optional<String> optional(ByteReader from) {
        return from.integer() == 0 ? Optional.empty() : Optional.of(from.text());
    }
}
