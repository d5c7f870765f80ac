package io.gokafka.distribution.apply;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.AlterGroupConfig;
import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.AlterTopicConfig;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.client.GokafkaClient;
import io.gokafka.common.topic.TopicSynonyms;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

/** Reads and changes the cluster by hand, without any code of {@code apply} and {@code export}. */
record Operator(GokafkaClient client) {
    Set<Fact> facts() {
        Set<Fact> facts = new HashSet<>();
        for (Metadata.Topic topic : topics()) {
            String owner = "topic " + topic.name();
            facts.add(new Fact(
                    owner, "partitions", Integer.toString(topic.partitions().size())));
            own(owner, client.topics().settings(topic.name()), DescribeConfig.Source.TOPIC)
                    .forEach(facts::add);
        }
        if (hasQueue()) {
            own("queue " + RandomFile.QUEUE, client.groups().settings(RandomFile.QUEUE), DescribeConfig.Source.GROUP)
                    .flatMap(fact -> fact.name().equals("share.queue.topics")
                            ? Stream.of(fact.value().split(",")).map(topic -> new Fact(fact.owner(), "topic", topic))
                            : Stream.of(fact))
                    .forEach(facts::add);
        }
        client.access().rules(AclFilter.ALL).forEach(acl -> facts.add(Fact.of(acl)));
        client.access()
                .quotas()
                .forEach((entity, limits) -> limits.forEach(
                        (type, limit) -> facts.add(new Fact(entity.toString(), type.key(), limit.toString()))));
        client.access()
                .prefixLimits()
                .forEach(prefix -> prefix.limits()
                        .forEach((kind, value) ->
                                facts.add(new Fact("prefix " + prefix.prefix(), kind.key(), value.toString()))));
        return facts;
    }

    private static Stream<Fact> own(String owner, List<DescribeConfig.Entry> settings, DescribeConfig.Source source) {
        return settings.stream()
                .filter(each -> each.source() == source)
                .map(each -> new Fact(owner, each.name(), each.value().orElseThrow()));
    }

    /** Replaces all defaults of the cluster. */
    void changeDefaults(Random random) {
        client.brokers()
                .alterSettings(
                        Optional.empty(),
                        RandomFile.OF_TOPICS.stream()
                                .flatMap(setting -> Stream.ofNullable(TopicSynonyms.ON_BROKERS.get(setting.name()))
                                        .map(name -> change(random, name, setting)))
                                .toList(),
                        false);
    }

    void changeSomething(Random random) {
        switch (random.nextInt(7)) {
            case 0 -> changeDefaults(random);
            case 1 -> changeAcl(random);
            case 2 -> changeQuota(random);
            case 3 -> changeQueue(random);
            case 4 -> changeLimit(random);
            default -> changeTopic(random);
        }
    }

    private void changeTopic(Random random) {
        String name = RandomFile.one(random, RandomFile.TOPICS);
        RandomFile.Setting setting = RandomFile.one(random, RandomFile.OF_TOPICS);
        if (topics().stream().noneMatch(topic -> topic.name().equals(name))) {
            client.topics().create(name, 1, 0, Map.of());
        } else if (random.nextInt(6) == 0) {
            delete(name);
        } else {
            client.topics().alterSettings(name, List.of(change(random, setting.name(), setting)));
        }
    }

    private void changeQueue(Random random) {
        RandomFile.Setting setting = RandomFile.one(random, RandomFile.OF_QUEUES);
        if (random.nextInt(3) == 0 && hasQueue()) {
            client.groups().delete(RandomFile.QUEUE);
        } else {
            client.groups()
                    .alterSettings(
                            RandomFile.QUEUE,
                            List.of(new Change(
                                    setting.name(),
                                    AlterTopicConfig.Operation.SET,
                                    Optional.of(setting.stored(random)))));
        }
    }

    private void changeAcl(Random random) {
        Acl grant = RandomFile.one(random, RandomFile.acls(RandomFile.one(random, RandomFile.USERS)));
        Acl acl = random.nextBoolean() ? grant : grant.denied();
        if (client.access().removeRules(List.of(AclFilter.of(acl))).isEmpty()) {
            client.access().addRules(List.of(acl));
        }
    }

    private void changeQuota(Random random) {
        client.access()
                .alterQuotas(
                        new QuotaEntity(Optional.of(RandomFile.one(random, RandomFile.USERS)), Optional.empty()),
                        Map.of(QuotaType.PRODUCER_BYTE_RATE, 1000.0),
                        random.nextBoolean() ? List.of(QuotaType.REQUEST_PERCENTAGE) : List.of());
    }

    private void changeLimit(Random random) {
        client.access()
                .alterPrefixLimits(new AlterPrefixLimits(
                        RandomFile.one(random, RandomFile.PREFIXES),
                        Map.of(PrefixLimit.MAX_PARTITIONS, 50L),
                        random.nextBoolean() ? List.of(PrefixLimit.MAX_BYTES) : List.of(),
                        false));
    }

    private static Change change(Random random, String name, RandomFile.Setting setting) {
        return random.nextInt(3) == 0
                ? new Change(name, AlterTopicConfig.Operation.DELETE, Optional.empty())
                : new Change(name, AlterTopicConfig.Operation.SET, Optional.of(setting.stored(random)));
    }

    /** Leaves only the cluster's defaults. */
    void deleteAll() {
        if (hasQueue()) {
            client.groups().delete(RandomFile.QUEUE);
        }
        client.ask(new AlterGroupConfig(RandomFile.QUEUE, List.of(), true, false));
        topics().forEach(topic -> delete(topic.name()));
        client.access().removeRules(List.of(AclFilter.ALL));
        client.access()
                .quotas()
                .forEach((entity, limits) ->
                        client.access().alterQuotas(entity, Map.of(), List.copyOf(limits.keySet())));
        client.access()
                .prefixLimits()
                .forEach(prefix -> client.access()
                        .alterPrefixLimits(new AlterPrefixLimits(
                                prefix.prefix(), Map.of(), List.of(PrefixLimit.values()), false)));
        assertEquals(Set.of(), facts());
    }

    private void delete(String topic) {
        client.topics()
                .alterSettings(
                        topic,
                        List.of(new Change(
                                "deletion.protection", AlterTopicConfig.Operation.SET, Optional.of("false"))));
        client.topics().delete(topic);
    }

    private boolean hasQueue() {
        return !client.groups().list().isEmpty();
    }

    private List<Metadata.Topic> topics() {
        return client.topics().list().stream()
                .filter(topic -> !TopicNames.isInternal(topic.name()))
                .toList();
    }
}
