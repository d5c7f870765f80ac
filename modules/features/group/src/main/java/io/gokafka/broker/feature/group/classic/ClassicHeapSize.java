package io.gokafka.broker.feature.group.classic;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.SyncGroup;
import java.util.List;
import java.util.Optional;

/** Estimates the heap size of classic groups in bytes, counting two bytes per character. */
public final class ClassicHeapSize {
    private static final int GENERATION = 250;
    private static final int LIVE_GROUP = 600;
    private static final int MEMBER = 400;
    private static final int PROTOCOL = 80;
    private static final int OFFERED_ID = 100;

    private ClassicHeapSize() {}

    /** The bytes of a stored generation. */
    public static long of(ClassicGeneration generation) {
        return GENERATION
                + 2L * generation.protocolType().length()
                + generation.members().entrySet().stream()
                        .mapToLong(member -> of(member.getKey(), member.getValue()))
                        .sum();
    }

    /** The bytes of a member's protocols. */
    public static long of(List<JoinGroup.Protocol> protocols) {
        long bytes = 0;
        for (JoinGroup.Protocol protocol : protocols) {
            bytes += PROTOCOL + 2L * protocol.name().length() + protocol.metadata().length;
        }
        return bytes;
    }

    /** What a leader holds in addition to the stored generation. */
    static long of(LiveGroup group) {
        long bytes =
                LIVE_GROUP + 2L * (group.name().length() + group.protocolType().length());
        for (LiveMember member : group.roster().members()) {
            bytes += of(member.id, member.about());
        }
        for (String id : group.roster().pending().keySet()) {
            bytes += OFFERED_ID + 2L * id.length();
        }
        return bytes;
    }

    private static long of(String id, ClassicMember member) {
        return MEMBER
                + 2L
                        * (id.length()
                                + member.clientId().length()
                                + member.instanceId().orElse("").length())
                + of(member.protocols())
                + member.assignment().length;
    }

    /**
     * The growth from a join. A stored member that rejoins gets a margin, because its subscription now lists the partitions that it owns.
     */
    public static long growthBy(JoinGroup join, Optional<ClassicGeneration> stored) {
        return of(join.protocols())
                - stored.map(generation -> generation.members().get(join.memberId()))
                        .map(member -> of(join.memberId(), member))
                        .orElse(0L);
    }

    /** How far the assignments in a sync exceed the size of the entire stored generation. */
    public static long growthBy(SyncGroup sync, Optional<ClassicGeneration> stored) {
        long assigned = sync.assignments().values().stream()
                .mapToLong(bytes -> bytes.length)
                .sum();
        return assigned == 0 ? 0 : assigned - stored.map(ClassicHeapSize::of).orElse(0L);
    }
}
