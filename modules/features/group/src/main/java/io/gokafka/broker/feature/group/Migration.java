package io.gokafka.broker.feature.group;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.broker.feature.group.classic.ClassicGeneration;
import io.gokafka.broker.feature.group.config.GroupSettings;
import io.gokafka.broker.feature.group.share.ShareDecisions;
import io.gokafka.broker.feature.group.state.Group;
import io.gokafka.broker.feature.group.state.GroupRecord;
import io.gokafka.broker.feature.group.state.Outcome;
import io.gokafka.broker.feature.group.topics.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Wraps decisions that may switch a group's protocol. Confined to the state's thread. */
record Migration(Upgrade upgrade, Downgrade downgrade, ClassicCoordinator classic) {
    Migration(Topics topics, GroupSettings settings, ClassicCoordinator classic) {
        this(new Upgrade(topics, settings), new Downgrade(settings), classic);
    }

    /** Decides a consumer-protocol join, upgrading the group first if it is classic. */
    <T> Outcome<T> upgrading(Group group, Function<Group, Outcome<T>> join) {
        ShareDecisions.rejectIfShare(group, ErrorCode.UNKNOWN_GROUP);
        Optional<ClassicGeneration> generation = group.members().isEmpty() ? classic.current(group) : Optional.empty();
        if (generation.isEmpty()) {
            return downgrading(group, join.apply(group));
        }
        List<GroupRecord> changes = new ArrayList<>(upgrade.of(group, generation.get()));
        Outcome<T> joined = join.apply(group.with(changes));
        changes.addAll(joined.changes());
        // It may have members that are not stored yet, and they must be notified too.
        if (group.classic().isEmpty()) {
            changes.addFirst(new GroupRecord.Classic(group.name(), Optional.empty()));
        }
        return new Outcome<>(changes, joined.response());
    }

    /** Wraps a decision that may have removed the last consumer-protocol member. */
    <T> Outcome<T> downgrading(Group group, Outcome<T> outcome) {
        return new Outcome<>(downgrade.after(group, outcome.changes()), outcome.response());
    }
}
