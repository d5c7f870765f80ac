package io.gokafka.broker.metadata.decision;

import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.limit.FairShare;
import io.gokafka.broker.limit.Use;
import io.gokafka.broker.metadata.ClusterRecord.GroupConfigured;
import io.gokafka.broker.metadata.ClusterState;
import io.gokafka.broker.metadata.SettingRules;
import io.gokafka.broker.state.Decision;
import io.gokafka.common.memory.MemoryAccount;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/** Validates changes to a consumer group's settings and turns them into records. A request applies in full or not at all. Pure. */
public final class GroupConfigDecisions {
    /** The longest name that Kafka's protocol can carry, in bytes. */
    private static final int MAX_NAME = Short.MAX_VALUE;

    /** Every broker keeps the metadata in memory. This bound allows tens of thousands of groups with names of typical length. */
    private static final long MAX_CHARACTERS = Math.min(8 << 20, MemoryAccount.HEAP.partOfHeap(64));

    private static final long PER_GROUP = 100;

    private GroupConfigDecisions() {}

    /** Changes a group's settings, whether or not the group exists. */
    public static Decision<AlterGroupConfig.Result> alter(
            ClusterState state, AlterGroupConfig request, SettingRules rules, FairShare fair) {
        String group = request.group();
        checkName(group);
        ConfigDecisions.checkNamedOnce(request.changes());
        Map<String, Map<String, String>> all = state.view().groupConfigs();
        Map<String, String> before = all.getOrDefault(group, Map.of());
        Map<String, String> configs = new TreeMap<>(request.replace() ? Map.of() : before);
        for (Change change : request.changes()) {
            switch (change.operation()) {
                case SET -> {
                    rules.checkName(change.name());
                    configs.put(change.name(), ConfigDecisions.value(change));
                }
                case DELETE -> configs.remove(change.name());
                case APPEND, SUBTRACT -> throw ConfigDecisions.noList(change.name());
            }
        }
        rules.removeOrphans(configs);
        rules.check(configs);
        rules.checkChange(before, configs);
        if (before.isEmpty() && !configs.isEmpty()) {
            checkRoom(all, group, fair);
        }
        boolean unchanged = request.validateOnly() || configs.equals(before);
        return ClusterDecisions.decision(
                unchanged ? List.of() : List.of(new GroupConfigured(group, configs)), new AlterGroupConfig.Result());
    }

    private static void checkName(String group) {
        int bytes = group.getBytes(StandardCharsets.UTF_8).length;
        if (group.isEmpty() || bytes > MAX_NAME) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    group.isEmpty()
                            ? "a group name is required; defaults for all groups are set in the broker configuration"
                            : "group name is " + bytes + " bytes long; the maximum is " + MAX_NAME);
        }
    }

    private static void checkRoom(Map<String, Map<String, String>> all, String group, FairShare fair) {
        ToLongFunction<String> size = name -> name.length() + PER_GROUP;
        Use taken = Use.of(
                all.keySet().stream().mapToLong(size).sum(),
                teams -> all.keySet().stream().collect(Collectors.groupingBy(teams::of, Collectors.summingLong(size))));
        if (fair.check(group, size.applyAsLong(group), MAX_CHARACTERS, taken).isPresent()) {
            throw new RequestException(
                    ErrorCode.INVALID_REQUEST,
                    all.size()
                            + " groups already have their own settings, and there is no room for more: remove the ones"
                            + " you do not need, or set group-session-timeout and group-heartbeat-interval on the brokers");
        }
    }
}
