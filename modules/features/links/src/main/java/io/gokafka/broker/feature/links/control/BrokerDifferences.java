package io.gokafka.broker.feature.links.control;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.source.SourceBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds what a source broker offers its clients that this broker does not. Pure.
 *
 * @param settings this broker's settings
 * @param protocols this broker's security protocols, each with its SASL mechanisms
 */
record BrokerDifferences(Map<String, String> settings, Map<String, Set<String>> protocols) {
    private static final Set<String> AUTHORIZERS = Set.of(
            "",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "kafka.security.authorizer.AclAuthorizer",
            "kafka.security.auth.SimpleAclAuthorizer");

    /** A bound on a timeout that clients choose. Brokers reject clients that exceed it. */
    private record Bound(String kafkaName, String ownName, boolean isUpper) {}

    private static final List<Bound> BOUNDS = List.of(
            new Bound("transaction.max.timeout.ms", "transaction-max-timeout", true),
            new Bound("group.max.session.timeout.ms", "group-max-session-timeout", true),
            new Bound("group.min.session.timeout.ms", "group-min-session-timeout", false));

    /** The differences in listeners and settings, each with its remedy. */
    List<String> of(SourceBroker source) {
        List<String> found = new ArrayList<>();
        source.listeners().forEach(listener -> found.addAll(ofListener(listener)));
        BOUNDS.forEach(bound -> ofBound(bound, source).ifPresent(found::add));
        if (Boolean.parseBoolean(source.settings().get("auto.create.topics.enable"))
                && "false".equals(settings.get("auto-create-topics"))) {
            found.add(
                    "The source auto-creates topics on first use. If applications rely on that, set auto-create-topics=true after the last promotion.");
        }
        String rules = source.settings()
                .getOrDefault(
                        "ssl.principal.mapping.rules", source.settings().getOrDefault("tls-name-rules", "DEFAULT"));
        if (source.listeners().stream().anyMatch(each -> each.protocol().equals("SSL"))
                && !rules.equals(settings.get("tls-name-rules"))) {
            found.add(
                    "A client certificate may map to a different user on this cluster than at the source. Add the source's rules to tls-name-rules: "
                            + rules);
        }
        return found;
    }

    /** The source's authorization mechanisms that a link cannot read. */
    static List<String> unreadablePermissions(SourceBroker source) {
        List<String> found = new ArrayList<>();
        if (source.superUsers().isEmpty()) {
            found.add(
                    "Super users: the source sets super.users but hides the names. Create ACLs for those users on this cluster, or add them to super-users.");
        }
        String authorizer = source.settings().getOrDefault("authorizer.class.name", "");
        if (!AUTHORIZERS.contains(authorizer)) {
            found.add("Permissions that " + authorizer
                    + " grants at the source without ACLs. Create equivalent ACLs on this cluster.");
        }
        String builder = source.settings().getOrDefault("principal.builder.class", "");
        if (!builder.isEmpty() && !builder.endsWith(".DefaultKafkaPrincipalBuilder")) {
            found.add(
                    "Usernames that " + builder
                            + " derives at the source. Use tls-name-rules and oauth-user-claim to get the same names on this cluster.");
        }
        return found;
    }

    private List<String> ofListener(SourceBroker.Listener listener) {
        String start = "Source listener " + listener.name();
        List<String> found = new ArrayList<>();
        Set<String> offered = protocols.get(listener.protocol());
        if (offered == null) {
            found.add(start + " uses " + listener.protocol() + ", but no listener on this cluster does. "
                    + remedyForProtocol(listener.protocol()));
        }
        for (String mechanism : new TreeSet<>(listener.mechanisms())) {
            // A new listener would offer the password mechanisms by default.
            boolean isLacking = offered == null
                    ? !isForPasswords(mechanism)
                            && protocols.values().stream().noneMatch(each -> each.contains(mechanism))
                    : !offered.contains(mechanism);
            if (isLacking) {
                found.add(start + " offers " + mechanism + ", but no " + listener.protocol()
                        + " listener on this cluster does. " + remedyForMechanism(mechanism, listener.protocol()));
            }
        }
        return found;
    }

    private String remedyForProtocol(String protocol) {
        String change = "Change security.protocol on the clients that use it";
        String security = settings.getOrDefault("security", "");
        if (protocol.equals("PLAINTEXT") && security.equalsIgnoreCase("required")) {
            return change + ", and give them credentials.";
        }
        if (!protocol.equals("PLAINTEXT") && security.equalsIgnoreCase("off")) {
            return change + ", or set up security with 'gokafka secure init'.";
        }
        return change + ", or add a matching listener with kafka-listeners"
                + (protocol.equals("SASL_PLAINTEXT") ? " and kafka-allow-sasl-plaintext." : ".");
    }

    private static boolean isForPasswords(String mechanism) {
        return mechanism.equals("PLAIN") || ScramMechanism.named(mechanism).isPresent();
    }

    private static String remedyForMechanism(String mechanism, String protocol) {
        if (!isForPasswords(mechanism) && !mechanism.equals("OAUTHBEARER")) {
            return "gokafka does not support that mechanism: switch those clients to SCRAM, OAuth or client certificates.";
        }
        return "Add the mechanism to sasl-mechanisms" + (isForPasswords(mechanism) ? "" : " and set oauth-jwks")
                + (protocol.equals("SASL_PLAINTEXT")
                                && ScramMechanism.named(mechanism).isEmpty()
                        ? ", and enable kafka-allow-sasl-plaintext."
                        : ".");
    }

    private Optional<String> ofBound(Bound bound, SourceBroker source) {
        String there = source.settings().getOrDefault(bound.kafkaName(), "");
        String here = settings.get(bound.ownName());
        if (here == null || !there.matches("\\d{1,18}")) {
            return Optional.empty();
        }
        long excess = Long.parseLong(there) - Quantities.duration(here).toMillis();
        return (bound.isUpper() ? excess > 0 : excess < 0)
                ? Optional.of("The source has " + bound.kafkaName() + "=" + there
                        + ", but this cluster rejects clients that request " + (bound.isUpper() ? "more" : "less")
                        + " than " + here + ". Set " + bound.ownName() + "=" + there + "ms.")
                : Optional.empty();
    }
}
