package io.gokafka.cli.manifest;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.cli.text.AclText;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.StreamDataWriter;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** Writes a file that {@link ManifestReader} reads back unchanged. Pure. */
public final class ManifestWriter {
    /** Other text is quoted, so that YAML 1.1 parsers also keep a name such as {@code 007} or {@code no}. */
    private static final Pattern PLAIN = Pattern.compile(
            "(?!(?i:y|n|yes|no|on|off|null)$)[A-Za-z_][\\w.-]*|0|-?[1-9]\\d*[A-Za-z]*|\\d+\\.\\d*[1-9]");

    private static final class Buffer extends StringWriter implements StreamDataWriter {}

    private ManifestWriter() {}

    /** Keeps the manifest's order. */
    public static String write(Manifest manifest) {
        Map<String, Object> root = new LinkedHashMap<>();
        manifest.target().ifPresent(target -> root.put("cluster", target.allowed()));
        root.put("topics", byName(manifest.topics(), Manifest.Topic::name, ManifestWriter::topic));
        root.put("queues", byName(manifest.queues(), Manifest.Queue::name, ManifestWriter::queue));
        root.put("users", byName(manifest.users(), Manifest.User::name, ManifestWriter::user));
        root.put("quotas", manifest.quotas().stream().map(ManifestWriter::quota).toList());
        root.put("limits", byName(manifest.limits(), each -> each.prefix() + "*", LimitsSection::fields));
        Buffer out = new Buffer();
        new Dump(DumpSettings.builder()
                        .setSchema(new FailsafeSchema())
                        .setSplitLines(false)
                        .setIndicatorIndent(2)
                        .setIndentWithIndicator(true)
                        .setMaxSimpleKeyLength(1024)
                        .build())
                .dumpNode(node(withoutEmpty(root), FlowStyle.BLOCK), out);
        return out.toString();
    }

    private static <T> Map<String, Object> byName(
            List<T> all, Function<T, String> name, Function<T, Map<String, Object>> fields) {
        Map<String, Object> map = new LinkedHashMap<>();
        all.forEach(each -> map.put(name.apply(each), withoutEmpty(fields.apply(each))));
        return map;
    }

    private static Map<String, Object> withoutEmpty(Map<String, Object> fields) {
        fields.values().removeIf(value -> value.equals(Map.of()) || value.equals(List.of()));
        return fields;
    }

    private static Map<String, Object> topic(Manifest.Topic topic) {
        Map<String, Object> fields = new LinkedHashMap<>();
        topic.partitions().ifPresent(count -> fields.put("partitions", count));
        topic.replicationFactor().ifPresent(count -> fields.put("replication-factor", count));
        Map<String, String> settings = new TreeMap<>(topic.settings());
        // Some settings take no unit.
        settings.replaceAll((name, value) ->
                SettingValues.ofTopic(name, withUnit(name, value)).equals(value) ? withUnit(name, value) : value);
        fields.put("config", settings);
        return fields;
    }

    private static Map<String, Object> queue(Manifest.Queue queue) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("topic", queue.topics().size() == 1 ? queue.topics().getFirst() : queue.topics());
        Map<String, String> settings = new TreeMap<>(queue.settings());
        settings.replaceAll(ManifestWriter::withUnit);
        QueueKeys.SETTINGS.forEach((key, name) -> fields.computeIfAbsent(key, _ -> settings.remove(name)));
        if (settings.remove(QueueKeys.ORDERING, QueueKeys.BY_KEY)
                || settings.remove(QueueKeys.ORDERING, QueueKeys.UNORDERED)) {
            fields.put(QueueKeys.ORDERED_BY_KEY, QueueKeys.isOrdered(queue.settings()));
        }
        fields.put("config", settings);
        return fields;
    }

    private static String withUnit(String name, String value) {
        if (!value.matches("[1-9]\\d{0,17}")) {
            return value;
        }
        if (name.endsWith(".ms")) {
            return Quantities.durationText(Duration.ofMillis(Long.parseLong(value)));
        }
        return name.endsWith(".bytes") || name.endsWith("_byte_rate")
                ? Quantities.bytesText(Long.parseLong(value))
                : value;
    }

    private static Map<String, Object> user(Manifest.User user) {
        Map<String, Object> fields = new LinkedHashMap<>();
        if (user.hasPassword()) {
            fields.put("has-password", true);
        }
        fields.put("allow", acls(user.acls().stream().filter(Acl::allows)));
        fields.put("deny", acls(user.acls().stream().filter(acl -> !acl.allows())));
        return fields;
    }

    private static List<Map<String, Object>> acls(Stream<Acl> acls) {
        List<Map<String, Object>> rules = new ArrayList<>();
        acls.collect(Collectors.groupingBy(ManifestWriter::resource, LinkedHashMap::new, Collectors.toList()))
                .forEach((resource, same) -> {
                    Map<String, Object> rule = new LinkedHashMap<>(resource);
                    rule.put(
                            "operations",
                            same.stream().map(acl -> acl.operation().text()).toList());
                    rules.add(rule);
                });
        return rules;
    }

    private static Map<String, Object> resource(Acl acl) {
        Map<String, Object> fields = new LinkedHashMap<>();
        boolean isDefault = AclText.fits(acl.operation(), acl.type())
                && AclText.isPattern(acl.type(), acl.pattern())
                && Acl.allow(Acl.ANY, acl.operation(), acl.type(), acl.pattern())
                                .prefixed()
                        == acl.prefixed();
        if (isDefault) {
            fields.put(
                    acl.type().text(),
                    acl.type() == ResourceType.CLUSTER && acl.pattern().equals(ResourceType.CLUSTER_NAME)
                            ? "true"
                            : acl.pattern());
        } else {
            fields.put(acl.type().text(), acl.name());
            fields.put("pattern", acl.prefixed() ? "prefixed" : "literal");
        }
        if (!acl.host().equals(Acl.ANY)) {
            fields.put("host", acl.host());
        }
        return fields;
    }

    private static Map<String, Object> quota(Manifest.Quota quota) {
        Map<String, Object> fields = new LinkedHashMap<>();
        quota.entity().user().ifPresent(name -> fields.put("user", name));
        quota.entity().clientId().ifPresent(name -> fields.put("client-id", name));
        quota.entity().ip().ifPresent(name -> fields.put("ip", name));
        fields.replaceAll((_, name) -> name.equals(QuotaEntity.DEFAULT) ? Acl.ANY : name);
        new TreeMap<>(quota.limits()).forEach((type, limit) -> fields.put(type.key(), limit(type, limit)));
        return fields;
    }

    /** A quota's limit as it is written in a file. */
    public static String limit(QuotaType type, double limit) {
        return withUnit(
                type.key(), BigDecimal.valueOf(limit).stripTrailingZeros().toPlainString());
    }

    /** Each list item gets one line. */
    private static Node node(Object value, FlowStyle style) {
        return switch (value) {
            case Map<?, ?> map ->
                new MappingNode(
                        Tag.MAP,
                        map.entrySet().stream()
                                .map(each -> new NodeTuple(node(each.getKey(), style), node(each.getValue(), style)))
                                .toList(),
                        style);
            case List<?> list ->
                new SequenceNode(
                        Tag.SEQ,
                        list.stream().map(each -> node(each, FlowStyle.FLOW)).toList(),
                        style);
            default ->
                new ScalarNode(
                        Tag.STR,
                        value.toString(),
                        PLAIN.matcher(value.toString()).matches() ? ScalarStyle.PLAIN : ScalarStyle.DOUBLE_QUOTED);
        };
    }
}
