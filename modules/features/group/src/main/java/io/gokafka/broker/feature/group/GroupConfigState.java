package io.gokafka.broker.feature.group;

import io.gokafka.api.record.DeadLetter;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.config.ConsumerTimes;
import io.gokafka.broker.feature.contract.DeadLetterOwner;
import io.gokafka.broker.feature.contract.GroupConfigs;
import io.gokafka.broker.feature.contract.Restores;
import io.gokafka.broker.feature.contract.ShareGroupSetting;
import io.gokafka.broker.feature.contract.ShareSettings;
import io.gokafka.broker.feature.group.config.GroupConfigRules;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.MarkedChanges;
import io.gokafka.broker.transfer.Marks;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.broker.transfer.StateLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Exports and imports per-group settings. An import keeps the settings that an operator has made on this cluster. */
record GroupConfigState(ClusterCaller cluster, OrderingChanges ordering, ConsumerTimes times, ShareSettings share)
        implements PortableState<GroupConfigs> {
    private static final String MODE = ShareGroupSetting.ORDERING_MODE.key();

    /** A dead-letter setting only changes together with its owner. */
    private record Value(String text, Optional<String> owner) {}

    @Override
    public String kind() {
        return GroupConfigs.KIND;
    }

    @Override
    public Class<GroupConfigs> type() {
        return GroupConfigs.class;
    }

    @Override
    public byte[] export(String group, RequestContext reader) {
        cluster.caller(reader, ExportState.class).needs(Right.group(Operation.DESCRIBE_CONFIGS, group));
        Map<String, String> settings = stored(group);
        ByteWriter out = new ByteWriter().number(settings.size());
        settings.forEach((name, value) -> out.text(name).text(value));
        return out.toBytes();
    }

    @Override
    public StateLayout layout() {
        return new StateLayout.OfGroups(cluster.image().groupConfigs().keySet());
    }

    @Override
    public GroupConfigs read(String group, Exported exported) throws InterruptedException {
        ByteReader in = new ByteReader(exported.part(group));
        Map<String, String> settings = new TreeMap<>();
        for (int left = in.length(); left > 0; left--) {
            settings.put(in.text(), in.text());
        }
        return new GroupConfigs(settings);
    }

    @Override
    public ImportReport importFrom(String group, GroupConfigs state, ImportTerms terms) throws InterruptedException {
        GroupConfigRules rules = new GroupConfigRules(times, share, false);
        List<Finding> findings = new ArrayList<>();
        Map<String, Value> here = values(stored(group));
        Map<String, Value> there = values(state.settings());
        int entries = there.size();
        leaveOut(group, there, here, terms, rules, findings);
        try {
            findings.addAll(follow(group, there, here, terms, rules));
        } catch (RequestException e) {
            if (e.code() != ErrorCode.GROUP_NOT_EMPTY) {
                throw e;
            }
            // Local workers prevent a change of the ordering mode, but the other settings are still imported.
            there.remove(MODE);
            here.remove(MODE);
            findings.add(notCopied(MODE, group, e.failure().message()));
            findings.addAll(follow(group, there, here, terms, rules));
        }
        return new ImportReport(entries, findings);
    }

    private List<Finding> follow(
            String group, Map<String, Value> there, Map<String, Value> here, ImportTerms terms, GroupConfigRules rules)
            throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        MarkedChanges<String, Value> changes = MarkedChanges.of(
                there, here, terms.marks().all(), terms.overwrites(), (name, value) -> mark(group, name, value));
        changes.kept().stream()
                .filter(name ->
                        !texts(there).getOrDefault(name, "").equals(texts(here).get(name)))
                .forEach(name -> findings.add(Finding.of(
                        Finding.Kind.NOTE,
                        "Group settings made on this cluster are kept without --overwrite",
                        of(name, group))));
        if (terms.isDryRun()) {
            changes.changed()
                    .forEach(name ->
                            findings.add(Finding.of(Finding.Kind.DIFFERS, "Group settings differ", of(name, group))));
        } else {
            changes.apply(terms.marks(), () -> write(group, changes, rules, terms));
        }
        return findings;
    }

    /** Removes the settings that this cluster cannot accept. An operator's setting with the same name then counts as equal. */
    private void leaveOut(
            String group,
            Map<String, Value> there,
            Map<String, Value> here,
            ImportTerms terms,
            GroupConfigRules rules,
            List<Finding> findings) {
        for (String name : List.copyOf(there.keySet())) {
            rejection(() -> rules.checkName(name)).ifPresent(reason -> {
                boolean losesOrder = name.equals(MODE) && ShareGroupSetting.isOrderedByKey(texts(there));
                there.remove(name);
                findings.add(
                        losesOrder
                                ? notCopied(name, group, reason)
                                : Finding.of(
                                        Finding.Kind.NOTE,
                                        "Group settings that gokafka does not support are skipped",
                                        of(name, group)));
            });
        }
        Map<String, String> why = rejections(texts(there), rules);
        // Otherwise a user of the source cluster could make these brokers write to any topic.
        String letters = texts(there).getOrDefault(DeadLetter.TOPIC_SETTING, "").strip();
        if (hasSecurity() && !letters.isEmpty() && !terms.ownsTopic().test(letters)) {
            why.put(DeadLetter.TOPIC_SETTING, "the link does not mirror topic " + letters);
        }
        why.forEach((name, reason) -> {
            there.remove(name);
            Value own = here.remove(name);
            if (own == null || terms.marks().all().contains(mark(group, name, own))) {
                findings.add(notCopied(name, group, reason));
            }
        });
    }

    private static Finding notCopied(String name, String group, String reason) {
        return Finding.of(
                Finding.Kind.MISSING,
                "Group settings are not copied. Set them on this cluster with 'gokafka groups alter'",
                of(name, group) + " (" + reason + ")");
    }

    /** The reason for each rejected setting, by name. Some values are only valid in combination, so the whole set is tried first. */
    private static Map<String, String> rejections(Map<String, String> settings, GroupConfigRules rules) {
        Map<String, String> why = new TreeMap<>();
        if (rejection(() -> rules.check(settings)).isPresent()) {
            Map<String, String> taken = new TreeMap<>();
            settings.forEach((name, value) -> {
                taken.put(name, value);
                rejection(() -> rules.check(taken)).ifPresent(reason -> why.put(name, reason));
                taken.keySet().removeAll(why.keySet());
            });
        }
        return why;
    }

    private static Optional<String> rejection(Runnable check) {
        try {
            check.run();
            return Optional.empty();
        } catch (RequestException e) {
            return Optional.of(e.failure().message());
        }
    }

    private void write(String group, MarkedChanges<String, Value> changes, GroupConfigRules rules, ImportTerms terms)
            throws InterruptedException {
        List<Change> all = new ArrayList<>();
        changes.changed().forEach(name -> {
            Optional<Value> value = Optional.ofNullable(changes.put().get(name));
            all.add(change(name, value.map(Value::text)));
            ownerKey(name).ifPresent(key -> all.add(change(key, value.flatMap(Value::owner))));
        });
        AlterGroupConfig request = new AlterGroupConfig(group, all, false, false);
        if (changes.changed().anyMatch(MODE::equals) && Restores.areBeingRestored(cluster.image(), terms.topicIds())) {
            ordering.writeOverWorkers(request);
        } else {
            ordering.write(
                    request,
                    ordinary -> cluster.committed(cluster.kernel().metadata().alterConfig(ordinary, rules)));
        }
        cluster.audit(
                terms.importer(),
                Right.group(Operation.ALTER_CONFIGS, group),
                AlterGroupConfig.class,
                GroupAudit.of(request));
    }

    private static String mark(String group, String name, Value value) {
        return Marks.of(
                new ByteWriter().text(group).text(name).text(value.text()).optional(value.owner()));
    }

    private static Change change(String name, Optional<String> value) {
        return new Change(
                name, value.isPresent() ? AlterTopicConfig.Operation.SET : AlterTopicConfig.Operation.DELETE, value);
    }

    /** Without security, an owner would have no permissions here, and the dead letters would wait forever. */
    private Map<String, Value> values(Map<String, String> settings) {
        Map<String, Value> values = new TreeMap<>();
        settings.forEach((name, text) -> {
            if (!DeadLetterOwner.isKey(name)) {
                values.put(
                        name,
                        new Value(
                                text, ownerKey(name).filter(_ -> hasSecurity()).map(settings::get)));
            }
        });
        return values;
    }

    private static Map<String, String> texts(Map<String, Value> values) {
        Map<String, String> texts = new TreeMap<>();
        values.forEach((name, value) -> texts.put(name, value.text()));
        return texts;
    }

    private static Optional<String> ownerKey(String name) {
        return ShareGroupSetting.find(name)
                .filter(DeadLetterOwner.OWNED::contains)
                .map(DeadLetterOwner::keyOf);
    }

    private boolean hasSecurity() {
        return cluster.kernel().security().authorizer().mode() != SecurityMode.OFF;
    }

    private Map<String, String> stored(String group) {
        return cluster.image().groupConfigs().getOrDefault(group, Map.of());
    }

    private static String of(String setting, String group) {
        return setting + " for " + group;
    }
}
