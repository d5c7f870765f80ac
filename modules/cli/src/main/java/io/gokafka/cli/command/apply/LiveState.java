package io.gokafka.cli.command.apply;

import io.gokafka.api.TopicNames;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.DescribeRevocations;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Principals;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.broker.admin.OwnSettings;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.client.GokafkaClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A cluster's current state, in the terms of a file. Topics are read once, in a single request. Thread-safe. */
record LiveState(GokafkaClient client, SortedMap<String, Metadata.Topic> topics) {

    static LiveState of(GokafkaClient client) {
        SortedMap<String, Metadata.Topic> topics = new TreeMap<>();
        client.topics().list().stream()
                .filter(topic -> !TopicNames.isInternal(topic.name()))
                .forEach(topic -> topics.put(topic.name(), topic));
        return new LiveState(client, topics);
    }

    /** A topic's own settings, formatted as the brokers describe them. {@code warnings} is called if some of them may be inherited. */
    Map<String, String> settingsOf(Metadata.Topic topic, Consumer<String> warnings) {
        return OwnSettings.of(
                new ClientAccess(client),
                topic,
                () -> warnings.accept("topic " + topic.name() + " may be inheriting its "
                        + OwnSettings.AMBIGUOUS.stream()
                                .filter(topic.configs()::containsKey)
                                .collect(Collectors.joining(" and "))
                        + "; describe-configs permission on the topic is required to tell overrides from defaults"));
    }

    /** Validates the creation of a topic that is not in the list. Throws if it is missing only because the user may not see it. */
    Optional<Metadata.Topic> validate(ClusterAccess cluster, CreateTopic trial) {
        Optional<Metadata.Topic> created = cluster.validate(trial).map(CreateTopic.Result::topic);
        if (created.isEmpty()) {
            Failure failure = client.ask(new Metadata(List.of(trial.name()), false, false))
                    .failures()
                    .get(trial.name());
            if (failure != null && failure.code() != ErrorCode.UNKNOWN_TOPIC) {
                throw failure.toException();
            }
        }
        return created;
    }

    Map<String, String> settingsOfGroup(String group) {
        return OwnSettings.among(client.groups().settings(group), DescribeConfig.Source.GROUP);
    }

    Set<String> usersWithPassword() {
        return client.access().users().stream()
                .map(user -> Principals.shortForm(Acl.USER + user.name()))
                .collect(Collectors.toSet());
    }

    /** Empty if security is disabled or this user may not see them. */
    DescribeRevocations.Result revocations() {
        try {
            return client.ask(new DescribeRevocations());
        } catch (RequestException e) {
            return switch (e.code()) {
                case SECURITY_DISABLED, CLUSTER_DENIED -> new DescribeRevocations.Result(List.of(), List.of());
                default -> throw e;
            };
        }
    }

    /** The ACLs, keyed by the principal's short form. */
    Map<String, List<Acl>> acls() {
        return client.access().rules(AclFilter.ALL).stream()
                .sorted(Comparator.comparing(Acl::type)
                        .thenComparing(Acl::pattern)
                        .thenComparing(Acl::host)
                        .thenComparing(Acl::operation))
                .collect(Collectors.groupingBy(acl -> Principals.shortForm(acl.principal())));
    }
}
