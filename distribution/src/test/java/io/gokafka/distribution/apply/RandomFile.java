package io.gokafka.distribution.apply;

import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A random file, and the facts that the file declares. Few names and values make files, defaults and changes by hand collide. */
final class RandomFile {
    /** A setting with its values, each as {@code WRITTEN=STORED} or in one form for both. */
    record Setting(String key, String name, List<String> values) {
        static Setting of(String name, String... values) {
            return new Setting(name, name, List.of(values));
        }

        String stored(Random random) {
            return one(random, values).replaceFirst(".*=", "");
        }
    }

    static final List<String> TOPICS = List.of("orders", "007", "null");
    static final List<String> USERS = List.of("ann", "bob");
    static final List<String> PREFIXES = List.of("ord", "");
    static final String QUEUE = "mailer";
    static final List<Setting> OF_TOPICS = List.of(
            Setting.of("cleanup.policy", "delete", "compact", "[compact, delete]=compact,delete"),
            Setting.of("max.message.bytes", "8MiB=8388608", "64MiB=67108864"),
            Setting.of("retention.ms", "7d=604800000", "-1"),
            Setting.of("min.cleanable.dirty.ratio", ".5=0.5", "1=1.0"),
            Setting.of("message.timestamp.type", "CreateTime", "LogAppendTime"),
            Setting.of("deletion.protection", "True=true", "false"));
    static final List<Setting> OF_QUEUES = List.of(
            new Setting("attempts", "share.delivery.count.limit", List.of("5", "8")),
            new Setting("pause", "share.retry.backoff.ms", List.of("0", "1s=1000", "5s=5000")),
            new Setting("max-pause", "share.retry.backoff.max.ms", List.of("10s=10000", "1min=60000")));
    static final List<Setting> OF_QUOTAS = List.of(
            Setting.of("producer_byte_rate", "1MiB=1048576.0", "1000=1000.0"),
            Setting.of("request_percentage", "250.5", "100=100.0"));

    private static final List<Setting> OF_PREFIXES =
            List.of(Setting.of("max-partitions", "50", "60"), Setting.of("max-bytes", "1GiB=1073741824", "5000000"));

    private final Random random;
    private final Set<String> owners = new TreeSet<>();
    private final Set<Fact> facts = new HashSet<>();
    private final String text;

    /** Partitions cannot be removed, so the caller must not lower their number from one file to the next. */
    RandomFile(Random random, int partitions) {
        this.random = random;
        text = "topics: {" + some(TOPICS, name -> topic(name, partitions))
                + "}\nqueues: {" + some(List.of(QUEUE), this::queue)
                + "}\nusers: {" + some(USERS, this::user)
                + "}\nlimits: {" + some(PREFIXES, this::limits) + "}\nquotas: [" + some(List.of("batch"), this::quota)
                + "]\n";
    }

    String text() {
        return text;
    }

    Set<Fact> facts() {
        return facts;
    }

    /** Whether the file names the topic, queue, user, prefix or client id of a fact. */
    boolean names(Fact fact) {
        return owners.contains(fact.owner());
    }

    private String topic(String name, int partitions) {
        facts.add(new Fact("topic " + name, "partitions", Integer.toString(partitions)));
        return name + ": {partitions: " + partitions + ", config: {" + settings("topic " + name, OF_TOPICS) + "}}";
    }

    private String queue(String name) {
        List<String> topics = one(random, List.of(List.of("mails"), List.of("letters"), List.of("mails", "letters")));
        topics.forEach(topic -> facts.add(new Fact("queue " + name, "topic", topic)));
        return name + ": {topic: " + topics + ", " + settings("queue " + name, OF_QUEUES) + "}";
    }

    private String user(String name) {
        return name + ": {allow: [" + some(acls(name), this::acl) + "], deny: ["
                + some(acls(name), acl -> acl(acl.denied())) + "], quotas: {"
                + settings("user '" + name + "'", OF_QUOTAS) + "}}";
    }

    static List<Acl> acls(String user) {
        return List.of(
                Acl.allow(user, Operation.READ, ResourceType.TOPIC, "orders*"),
                Acl.allow(user, Operation.ALL, ResourceType.GROUP, "*").from("10.0.0.7"));
    }

    private String acl(Acl acl) {
        facts.add(Fact.of(acl));
        return "{%s: '%s', host: '%s', operations: %s}"
                .formatted(
                        acl.type().text(),
                        acl.pattern(),
                        acl.host(),
                        acl.operation().text());
    }

    private String limits(String prefix) {
        return "'" + prefix + "*': {" + settings("prefix " + prefix, OF_PREFIXES) + "}";
    }

    private String quota(String clientId) {
        return "{client-id: " + clientId + ", " + setting("client id '" + clientId + "'", one(random, OF_QUOTAS)) + "}";
    }

    private String settings(String owner, List<Setting> all) {
        owners.add(owner);
        return some(all, setting -> setting(owner, setting));
    }

    private String setting(String owner, Setting setting) {
        String value = one(random, setting.values());
        owners.add(owner);
        facts.add(new Fact(owner, setting.name(), value.replaceFirst(".*=", "")));
        return setting.key() + ": " + value.replaceFirst("=.*", "");
    }

    private <T> String some(List<T> all, Function<T, String> writer) {
        return all.stream().filter(_ -> random.nextInt(3) > 0).map(writer).collect(Collectors.joining(", "));
    }

    static <T> T one(Random random, List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
