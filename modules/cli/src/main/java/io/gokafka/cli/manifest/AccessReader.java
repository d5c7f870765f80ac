package io.gokafka.cli.manifest;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.ResourceType;
import io.gokafka.broker.metadata.decision.SecurityDecisions;
import io.gokafka.cli.text.AclText;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the users, ACLs and quotas of a file. */
final class AccessReader {
    private static final List<String> RESOURCES =
            Stream.of(ResourceType.values()).map(ResourceType::text).toList();
    private static final List<String> ACL_KEYS = Stream.concat(
                    RESOURCES.stream(), Stream.of("operations", "host", "pattern"))
            .toList();
    private static final List<String> LIMITS =
            Stream.of(QuotaType.values()).map(QuotaType::key).toList();
    private static final List<String> QUOTA_KEYS =
            Stream.concat(Stream.of("user", "client-id", "ip"), LIMITS.stream()).toList();

    private AccessReader() {}

    static List<Manifest.User> users(Yaml section, Path file) {
        return section.entries().stream().map(entry -> user(entry, file)).toList();
    }

    private static Manifest.User user(Yaml.Entry entry, Path file) {
        String name = entry.key();
        if (name.isEmpty() || !name.equals(Principals.shortForm(Principals.parse(name)))) {
            throw entry.place().error("specify the username without '" + Acl.USER + "'");
        }
        Yaml user = entry.value()
                .only(
                        Principals.isGroup(name)
                                ? List.of("allow", "deny")
                                : List.of("password-file", "has-password", "allow", "deny", "quotas"));
        Optional<Path> password =
                user.find("password-file").map(path -> path.place().parsed(() -> file.resolveSibling(path.text())));
        if (password.isPresent()) {
            entry.place().check(() -> SecurityDecisions.checkUserName(name));
            if (name.contains(":")) {
                throw entry.place()
                        .error(
                                "the name of a user with a password cannot contain a colon, which gRPC and HTTP authentication do not support");
            }
        }
        return new Manifest.User(
                entry.place(),
                name,
                password,
                user.find("has-password").filter(Yaml::flag).isPresent(),
                Stream.concat(
                                user.section("allow").items().stream().flatMap(rule -> acls(name, rule)),
                                user.section("deny").items().stream()
                                        .flatMap(rule -> acls(name, rule))
                                        .map(Acl::denied))
                        .distinct()
                        .toList());
    }

    private static Stream<Acl> acls(String user, Yaml item) {
        Yaml rule = item.only(ACL_KEYS);
        List<ResourceType> types = Stream.of(ResourceType.values())
                .filter(type -> rule.find(type.text()).isPresent())
                .toList();
        List<Operation> operations = rule.section("operations").items().stream()
                .map(each -> each.place().parsed(() -> AclText.operation(each.text())))
                .toList();
        if (types.size() != 1 || operations.isEmpty()) {
            throw rule.place()
                    .error("an ACL requires 'operations' and exactly one of " + String.join(", ", RESOURCES)
                            + ", as in {topic: orders, operations: [read]}");
        }
        return operations.stream().map(operation -> {
            Acl acl = acl(user, rule, types.getFirst(), operation)
                    .from(rule.find("host").map(Yaml::text).orElse(Acl.ANY));
            rule.place().check(() -> SecurityDecisions.check(acl));
            return acl;
        });
    }

    /** With {@code pattern}, the ACL is taken literally, because Kafka's tools can store ACLs that the short form rejects as mistakes. */
    private static Acl acl(String user, Yaml rule, ResourceType type, Operation operation) {
        Yaml resource = rule.section(type.text());
        Optional<Yaml> pattern = rule.find("pattern");
        if (pattern.isPresent()) {
            return new Acl(
                    Principals.parse(user),
                    Acl.ANY,
                    true,
                    operation,
                    type,
                    resource.text(),
                    pattern.get().oneOf("literal", "prefixed").equals("prefixed"));
        }
        if (!AclText.fits(operation, type)) {
            throw rule.place()
                    .error("a " + type.text() + " does not support the operation " + operation.text()
                            + "; expected one of all, " + AclText.text(type.operations()));
        }
        if (!AclText.isPattern(type, resource.text())) {
            throw resource.place().error("invalid topic name '" + resource.text() + "'; * is allowed only at the end");
        }
        return Acl.allow(
                        Acl.ANY,
                        operation,
                        type,
                        type == ResourceType.CLUSTER && resource.text().equalsIgnoreCase("true")
                                ? ResourceType.CLUSTER_NAME
                                : resource.text())
                .withPrincipal(Principals.parse(user));
    }

    static List<Manifest.Quota> quotas(Yaml users, Yaml others) {
        Map<QuotaEntity, Manifest.Quota> quotas = new LinkedHashMap<>();
        for (Yaml.Entry user : users.entries()) {
            user.value()
                    .find("quotas")
                    .filter(limits -> !limits.entries().isEmpty())
                    .ifPresent(limits -> add(
                            quotas,
                            new QuotaEntity(Optional.of(entityName(Principals.nameOf(user.key()))), Optional.empty()),
                            limits.only(LIMITS)));
        }
        for (Yaml quota : others.items()) {
            add(
                    quotas,
                    new QuotaEntity(entity(quota, "user"), entity(quota, "client-id"), entity(quota, "ip")),
                    quota.only(QUOTA_KEYS));
        }
        return List.copyOf(quotas.values());
    }

    private static Optional<String> entity(Yaml quota, String key) {
        return quota.find(key).map(name -> {
            if (name.text().isEmpty()) {
                throw name.place().error("the name is empty; use \"*\" for the default");
            }
            return entityName(name.text());
        });
    }

    private static String entityName(String name) {
        return name.equals(Acl.ANY) ? QuotaEntity.DEFAULT : name;
    }

    private static void add(Map<QuotaEntity, Manifest.Quota> quotas, QuotaEntity entity, Yaml quota) {
        Map<QuotaType, Double> limits = new EnumMap<>(QuotaType.class);
        for (QuotaType type : QuotaType.values()) {
            quota.find(type.key())
                    .ifPresent(limit -> limits.put(type, limit.place().parsed(() -> limit(type, limit.text()))));
        }

        Manifest.Quota earlier = quotas.put(entity, new Manifest.Quota(quota.place(), entity, limits));
        if (earlier != null) {
            throw quota.place()
                    .error("quotas for " + entity + " are already defined on line "
                            + earlier.place().line() + "; keep them in one place");
        }
    }

    private static double limit(QuotaType type, String text) {
        if (text.matches("\\d+(\\.\\d+)?")) {
            return Double.parseDouble(text);
        }
        return (double) (type.key().endsWith("_byte_rate") ? Quantities.bytes(text) : Quantities.number(text));
    }
}
