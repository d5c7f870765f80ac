package io.gokafka.broker.feature.links.control;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeConfig;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceBroker;
import io.gokafka.api.source.SourceException;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.Authorizer;
import io.gokafka.broker.text.Printable;
import io.gokafka.broker.text.Wildcards;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Inspects the source's brokers for anything that could break an application after it migrates to this cluster. Not thread-safe; single
 * use; blocks.
 */
final class MigrationCheck {
    private static final int MAX_NAMES = 20;
    private static final int MAX_SENTENCES = 50;
    private static final String BROKERS =
            "The source brokers' listeners, super users and allow.everyone.if.no.acl.found";

    /**
     * The result, as sentences.
     *
     * @param lockouts what a promotion waits for, which the differences also describe
     */
    record Report(List<String> differences, List<String> unchecked, List<Finding> lockouts) {}

    private final ClusterCaller cluster;
    private final Source source;
    private final LinkScope scope;
    private final Authorizer authorizer;
    private final Set<String> differences = new LinkedHashSet<>();
    private final Set<String> unchecked = new LinkedHashSet<>();
    private final List<Finding> unanswered = new ArrayList<>();

    MigrationCheck(ClusterCaller cluster, Source source, LinkScope scope) {
        this.cluster = cluster;
        this.source = source;
        this.scope = scope;
        this.authorizer = cluster.kernel().security().authorizer();
    }

    /** Compares everything. Whatever the source does not report is listed as unchecked. */
    Report run(List<String> topics) throws InterruptedException {
        List<SourceBroker> brokers = readBrokers();
        List<Finding> lockouts = List.of();
        if (authorizer.mode() != SecurityMode.OFF) {
            ClosedResources resources = readAcls(brokers);
            compareAcls(resources, topics);
            brokers.forEach(this::compareUsers);
            lockouts = lockouts(resources, topics);
        }
        BrokerDifferences here =
                new BrokerDifferences(ownSettings(), cluster.kernel().security().kafkaProtocols());
        brokers.forEach(broker -> differences.addAll(here.of(broker)));
        if (brokers.stream().anyMatch(broker -> broker.listeners().isEmpty())) {
            unchecked.add("Listeners: the source does not report any.");
        }
        add(
                "gokafka does not support the Streams group protocol. Set group.protocol=classic in these applications",
                groups("Streams groups", source.groups()::streamsGroups));
        return new Report(bounded(differences), bounded(unchecked), lockouts);
    }

    /** Checks only what a promotion waits for: locked topics, or the responses that would reveal them. */
    List<Finding> beforePromotion(List<String> topics) {
        if (authorizer.mode() != SecurityMode.REQUIRED) {
            return List.of();
        }
        List<SourceBroker> brokers = readBrokers();
        return brokers.isEmpty() ? unanswered : lockouts(readAcls(brokers), topics);
    }

    private List<SourceBroker> readBrokers() {
        Optional<Map<String, Outcome<SourceBroker>>> told = read(BROKERS, source.access()::brokers);
        if (told.filter(Map::isEmpty).isPresent()) {
            unchecked.add(BROKERS + ": this type of source does not report its settings.");
        }
        return new TreeMap<>(told.orElse(Map.of()))
                .values().stream()
                        .flatMap(each -> read(BROKERS, each::value).stream())
                        .toList();
    }

    private ClosedResources readAcls(List<SourceBroker> brokers) {
        List<Acl> there =
                read("The source's ACLs", () -> source.access().acls().acls()).orElse(List.of());
        List<Acl> here = new ArrayList<>(cluster.image().security().acls());
        if (scope.copiesAcls()) {
            here.addAll(there);
        }
        return new ClosedResources(
                brokers.stream()
                        .flatMap(each -> ClosedResources.openBecause(each).stream())
                        .findFirst(),
                there,
                here);
    }

    /** Until security is required, an unauthenticated client needs no ACL. */
    private List<Finding> lockouts(ClosedResources resources, List<String> topics) {
        String text = resources.openBecause().orElse("")
                + " In this cluster, only super users can access a topic that has no ACL." + remedy()
                + " If nobody else needs a topic, mark it by adding an ACL for a super user. Affected topics";
        return authorizer.mode() != SecurityMode.REQUIRED
                ? List.of()
                : resources.lockedTopics(topics).stream()
                        .map(topic -> Finding.of(Finding.Kind.MISSING, text, topic))
                        .toList();
    }

    private String remedy() {
        return " Grant each application its permissions with 'gokafka acls allow'"
                + (scope.copiesAcls() && scope.overwrites()
                        ? ", after running 'gokafka links alter NAME --no-overwrite'."
                        : ".");
    }

    private void compareAcls(ClosedResources resources, List<String> topics) {
        resources
                .openBecause()
                .ifPresent(why -> differences.add(why
                        + " In this cluster, users need an ACL for each topic, group and transactional ID, and to create topics."
                        + remedy()));
        List<String> groups = new ArrayList<>(groups("Consumer group ACLs", source.groups()::list));
        groups.addAll(groups("Share group ACLs", source.groups()::shareGroups));
        add(
                "No ACL on this cluster allows anyone to write to these topics. Run 'gokafka acls allow USER --write --topic NAME' for",
                resources.closed(ResourceType.TOPIC, Operation.WRITE, topics));
        add(
                "No ACL on this cluster allows anyone to read these topics. Run 'gokafka acls allow USER --read --topic NAME' for",
                resources.closed(ResourceType.TOPIC, Operation.READ, topics));
        add(
                "No ACL on this cluster allows anyone to join these groups. Run 'gokafka acls allow USER --read --group NAME' for",
                resources.closed(ResourceType.GROUP, Operation.READ, groups));
    }

    private void compareUsers(SourceBroker broker) {
        if (broker.withoutAcl() != SourceBroker.WithoutAcl.NO_AUTHORIZER) {
            unchecked.addAll(BrokerDifferences.unreadablePermissions(broker));
            add(
                    "Some of the source's super users are not super users on this cluster. Create ACLs for them, or add them to super-users",
                    broker.superUsers().orElse(Set.of()).stream()
                            .filter(user -> !authorizer.isSuper(user))
                            .sorted()
                            .toList());
        }
    }

    private Map<String, String> ownSettings() throws InterruptedException {
        BrokerId self = cluster.kernel().self();
        Map<String, String> settings = new HashMap<>();
        cluster.ask(self, new DescribeConfig(new DescribeConfig.Resource.Broker(self)))
                .entries()
                .forEach(entry -> entry.value().ifPresent(value -> settings.put(entry.name(), value)));
        return settings;
    }

    private List<String> groups(String what, Supplier<List<SourceGroups.Group>> question) {
        return scope.groups().isEmpty()
                ? List.of()
                : read(what, question).orElse(List.of()).stream()
                        .map(SourceGroups.Group::id)
                        .filter(new Wildcards(scope.groups()))
                        .toList();
    }

    private <T> Optional<T> read(String what, Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (SourceException e) {
            unchecked.add(what + ": " + LinkErrors.text(e) + ".");
            if (e instanceof SourceException.NoAnswer) {
                unanswered.add(Finding.of(Finding.Kind.FAILED, what + " cannot be read", LinkErrors.text(e)));
            }
            return Optional.empty();
        }
    }

    private void add(String text, List<String> names) {
        if (!names.isEmpty()) {
            differences.add(text + ": " + LinkErrors.some(names, MAX_NAMES) + ".");
        }
    }

    /** The source controls parts of the sentences, and how many there are. */
    private static List<String> bounded(Set<String> sentences) {
        List<String> shown = new ArrayList<>(
                sentences.stream().limit(MAX_SENTENCES).map(Printable::message).toList());
        if (sentences.size() > MAX_SENTENCES) {
            shown.add((sentences.size() - MAX_SENTENCES) + " more findings omitted.");
        }
        return shown;
    }
}
