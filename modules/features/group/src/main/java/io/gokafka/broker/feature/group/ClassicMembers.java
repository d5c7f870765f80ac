package io.gokafka.broker.feature.group;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.broker.feature.group.classic.ClassicSettings;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.consumer.ClassicPayloads;
import io.gokafka.broker.feature.group.consumer.MemberDescriptions;
import io.gokafka.broker.feature.group.consumer.MemberUpdate;
import io.gokafka.broker.feature.group.consumer.MembershipDecisions;
import io.gokafka.broker.feature.group.consumer.StaticMembers;
import io.gokafka.broker.feature.group.migration.ConsumerSubscription;
import io.gokafka.broker.feature.group.migration.MigrationPolicy;
import io.gokafka.broker.feature.group.state.ClassicTraits;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.Identity;
import io.gokafka.broker.feature.group.state.Member;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.state.PartitionSets;
import io.gokafka.broker.feature.group.state.Subscription;
import io.gokafka.broker.feature.group.topics.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Decisions for classic-protocol members of a consumer-protocol group (KIP-848 migration). The member's epoch serves as its generation, a
 * join reconciles it, and it is told to rejoin whenever it has partitions to revoke or receive. Pure; rejects a request by throwing {@link
 * RequestException}.
 */
record ClassicMembers(Topics topics, GroupSettings settings, MembershipDecisions membership, Migration migration) {
    /** The maximum size of a member's protocol metadata in bytes, since that of all members must fit in memory. */
    private static final int MAX_METADATA = 256 << 10;

    private static final int MAX_PROTOCOLS = 50;

    /**
     * Joins or rejoins a group.
     *
     * @param newId the ID for a member that has none yet
     * @return the response; empty if the group has become a rebalancing classic group, which must then handle the request
     */
    Outcome<Optional<JoinGroup.Result>> join(
            Group group, JoinGroup request, RequestContext caller, String newId, long now) {
        checkAllowed(group, request);
        String id = request.memberId().isEmpty() ? newId : request.memberId();
        if (request.memberId().isEmpty()
                && request.memberIdRequired()
                && request.instanceId().isEmpty()) {
            membership.checkRoom(group);
            return Outcome.unchanged(Optional.of(new JoinGroup.MemberIdRequired(id)));
        }
        if (!request.memberId().isEmpty()) {
            request.instanceId().ifPresent(name -> StaticMembers.check(group, name, id));
        }
        ConsumerSubscription reported = subscription(group, request);
        MemberUpdate update = StaticMembers.update(group, id, introduced(request, caller, reported));
        if (update.before().isEmpty()) {
            membership.checkRoom(group);
        }
        int known = update.before().map(Member::epoch).orElse(0);
        MemberUpdate.Progress progress = update.proceed(group, known, Optional.of(reported.owned()), topics, now);
        Outcome<Boolean> next = migration.downgrading(group, new Outcome<>(progress.changes(), true));
        boolean rebalances =
                next.changes().size() > progress.changes().size() && !Downgrade.keepsAssignment(group, next.changes());
        return new Outcome<>(
                next.changes(), rebalances ? Optional.empty() : Optional.of(joined(id, progress.member())));
    }

    /** Returns the member's assignment. */
    SyncGroup.Result sync(Group group, SyncGroup request) {
        Member member = member(group, request.memberId(), request.instanceId(), request.generation());
        ClassicTraits traits = member.classic().orElseThrow();
        checkSame(group, "protocol type", request.protocolType(), Upgrade.CONSUMER);
        checkSame(group, "protocol", request.protocol(), traits.protocol().name());
        // A member that still has partitions to revoke learns that from its assignment, and rejoins afterwards.
        if (member.epoch() < group.header().epoch() && member.revoking().isEmpty()) {
            throw rebalancing(group);
        }
        return new SyncGroup.Result(
                Upgrade.CONSUMER, traits.protocol().name(), ClassicPayloads.assignment(member, traits));
    }

    /** Responds to a heartbeat, or tells the member to rejoin. */
    ClassicHeartbeat.Result heartbeat(Group group, ClassicHeartbeat request) {
        Member member = member(group, request.memberId(), request.instanceId(), request.generation());
        if (mustJoin(group, request.memberId(), member)) {
            throw rebalancing(group);
        }
        return new ClassicHeartbeat.Result();
    }

    private static boolean mustJoin(Group group, String id, Member member) {
        if (member.epoch() < group.header().epoch() || !member.revoking().isEmpty()) {
            return true;
        }
        Set<TopicPartition> missing = PartitionSets.minus(group.target(id), member.assigned());
        // Waits until all are available, because each rejoin may pause the member.
        return !missing.isEmpty()
                && missing.stream().noneMatch(p -> group.holderOf(p).isPresent());
    }

    private static Member member(Group group, String id, Optional<String> instanceId, int generation) {
        instanceId.ifPresent(name -> StaticMembers.check(group, name, id));
        Member member = group.member(id)
                .filter(m -> m.classic().isPresent())
                .orElseThrow(() -> MembershipDecisions.unknown(group, id));
        if (generation != member.epoch()) {
            throw new RequestException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "member " + id + " of group " + group.name() + " is at generation " + member.epoch() + ", not "
                            + generation + "; rejoin the group");
        }
        return member;
    }

    private Member introduced(JoinGroup request, RequestContext caller, ConsumerSubscription reported) {
        Identity who = MemberDescriptions.identity(caller, request.instanceId(), reported.rack());
        return Member.joining(
                        who,
                        MemberDescriptions.rebalanceTimeout(request.rebalanceTimeout()),
                        Subscription.to(Upgrade.valid(reported.topics())))
                .speakingClassic(new ClassicTraits(request.sessionTimeout(), request.protocols()));
    }

    private static JoinGroup.Result joined(String id, Member member) {
        return new JoinGroup.Joined(
                member.epoch(),
                Upgrade.CONSUMER,
                member.classic().orElseThrow().protocol().name(),
                "",
                false,
                id,
                List.of());
    }

    private void checkAllowed(Group group, JoinGroup request) {
        Duration session = request.sessionTimeout();
        ClassicSettings bounds = settings.classic();
        if (session.compareTo(bounds.minSessionTimeout()) < 0 || session.compareTo(bounds.maxSessionTimeout()) > 0) {
            throw new RequestException(
                    ErrorCode.INVALID_SESSION_TIMEOUT,
                    "session timeout must be between "
                            + bounds.minSessionTimeout().toMillis() + " and "
                            + bounds.maxSessionTimeout().toMillis() + " ms, not " + session.toMillis());
        }
        if (settings.migration() == MigrationPolicy.DISABLED) {
            throw inconsistent(group, "members must use the consumer protocol (group-migration)");
        }
        int size =
                request.protocols().stream().mapToInt(p -> p.metadata().length).sum();
        if (size > MAX_METADATA || request.protocols().size() > MAX_PROTOCOLS) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    "the request has " + request.protocols().size() + " protocols totaling " + size
                            + " bytes; the maximum is " + MAX_PROTOCOLS + " protocols and " + MAX_METADATA + " bytes");
        }
        boolean common = request.protocols().stream().anyMatch(p -> allSupport(group, request, p.name()));
        if (!request.protocolType().equals(Upgrade.CONSUMER) || !common) {
            throw inconsistent(group, "this member has no protocol in common with the existing members");
        }
    }

    private static boolean allSupport(Group group, JoinGroup request, String protocol) {
        Optional<String> former = request.instanceId().flatMap(group::memberIdOf);
        return group.members().entrySet().stream()
                .filter(e -> !e.getKey().equals(request.memberId()) && !former.equals(Optional.of(e.getKey())))
                .flatMap(e -> e.getValue().classic().stream())
                .allMatch(traits -> traits.supports(protocol));
    }

    private static ConsumerSubscription subscription(Group group, JoinGroup request) {
        try {
            List<ConsumerSubscription> all = request.protocols().stream()
                    .map(p -> ConsumerSubscription.read(p.metadata()))
                    .toList();
            return all.getFirst();
        } catch (IllegalArgumentException e) {
            throw inconsistent(group, "the member's subscription is malformed: " + e.getMessage());
        }
    }

    private static void checkSame(Group group, String what, Optional<String> said, String present) {
        if (said.isPresent() && !said.get().equals(present)) {
            throw inconsistent(group, "its " + what + " is " + present + ", not " + said.get());
        }
    }

    private static RequestException rebalancing(Group group) {
        return new RequestException(
                ErrorCode.REBALANCE_IN_PROGRESS,
                "the assignment of group " + group.name() + " has changed; the member must rejoin");
    }

    private static RequestException inconsistent(Group group, String why) {
        return new RequestException(ErrorCode.INCONSISTENT_GROUP_PROTOCOL, "group " + group.name() + ": " + why);
    }
}
