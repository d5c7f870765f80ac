package io.gokafka.broker.config;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.SecurityMode;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** TLS, logins, rights and the audit log. No setting holds a secret: clients may read settings, and flags stand in the process list. */
public final class SecurityKeys {
    /** The SASL mechanisms that there are. */
    private static final List<String> ALL_MECHANISMS =
            List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER");

    public static final ConfigKey<SecurityMode> MODE = ConfigKey.choice(
            "security",
            SecurityMode.OFF,
            "With required, all ports need TLS, and a user may do only what an ACL allows; 'gokafka secure"
                    + " init' sets that up. A running cluster gets there through allowed and preferred, which also"
                    + " accept plaintext connections.");

    public static final ConfigKey<Optional<Path>> CERTIFICATE = file(
            "tls-certificate-file",
            "The broker's certificate with its chain, as PEM, DER, PKCS#12 or JKS. The TLS files are read again when they change.");

    public static final ConfigKey<Optional<Path>> KEY =
            file("tls-key-file", "The broker's private key, unless tls-certificate-file has it.");

    public static final ConfigKey<Optional<Path>> AUTHORITIES =
            file("tls-ca-file", "The CAs that sign broker certificates. They may sign client certificates too.");

    public static final ConfigKey<Optional<Path>> CLIENTS_CERTIFICATE = file(
            "tls-clients-certificate-file",
            "The certificate chain that the Kafka, gRPC and HTTP ports present to clients, for example from a"
                    + " public CA. Default: tls-certificate-file.");

    public static final ConfigKey<Optional<Path>> CLIENTS_KEY =
            file("tls-clients-key-file", "The private key for tls-clients-certificate-file, unless that file has it.");

    public static final ConfigKey<Optional<Path>> CLIENTS_AUTHORITIES =
            file("tls-clients-ca-file", "More CAs for client certificates. These CAs cannot sign for a broker.");

    public static final ConfigKey<List<Path>> REVOCATIONS = new ConfigKey<>(
            "tls-crl-file",
            "",
            "paths, comma separated",
            "Certificate revocation lists, as PEM or DER. A file revoked.pem beside tls-ca-file always counts;"
                    + " 'gokafka secure revoke' writes it.",
            text -> parts(text).map(Path::of).toList());

    public static final ConfigKey<Optional<Path>> PASSWORD =
            file("tls-password-file", "A file with the password of key stores and encrypted keys.");

    public static final ConfigKey<Optional<Pattern>> BROKER_SUBJECTS = new ConfigKey<>(
            "tls-broker-subjects",
            "",
            "a regular expression",
            "The subjects of broker certificates, such as CN=node[0-9]+,O=Example. A matching certificate has"
                    + " all permissions. Without this setting and tls-broker-names, a broker's certificate must have the"
                    + " same subject as this broker's.",
            SecurityKeys::pattern);

    public static final ConfigKey<Optional<Pattern>> BROKER_NAMES = new ConfigKey<>(
            "tls-broker-names",
            "",
            "a regular expression",
            "A DNS name or URI of broker certificates, such as spiffe://example.org/kafka. A certificate with"
                    + " a matching alternative name has all permissions.",
            SecurityKeys::pattern);

    public static final ConfigKey<List<NameSource>> NAME_SOURCES = new ConfigKey<>(
            "tls-name-sources",
            "subject",
            "subject, uri, dns, email, comma separated",
            "The names in a client certificate to which tls-name-rules are applied, in this order.",
            SecurityKeys::nameSources);

    public static final ConfigKey<UnaryOperator<String>> NAME_RULES = new ConfigKey<>(
            "tls-name-rules",
            "DEFAULT",
            "RULE:pattern/replacement/[LU] or DEFAULT, comma separated",
            "Maps a name in a client certificate to a user name, like Kafka's ssl.principal.mapping.rules."
                    + " DEFAULT takes the whole name.",
            NameRules::parse);

    public static final ConfigKey<List<String>> MECHANISMS = new ConfigKey<>(
            "sasl-mechanisms",
            String.join(",", ALL_MECHANISMS),
            "some of these, comma separated",
            "How Kafka clients may log in. PLAIN and OAUTHBEARER need TLS or kafka-allow-sasl-plaintext, and OAUTHBEARER needs oauth-jwks.",
            SecurityKeys::mechanisms);

    public static final ConfigKey<Optional<Path>> INITIAL_USERS = file(
            "initial-users-file",
            "Users that exist before the first start; 'gokafka secure init' writes this file. A later change"
                    + " or deletion of such a user overrides the file.");

    public static final ConfigKey<Set<String>> SUPER_USERS = new ConfigKey<>(
            "super-users",
            "",
            "names, separated by semicolons",
            "Users who may do everything, whatever the ACLs say.",
            SecurityKeys::users);

    public static final ConfigKey<String> JWKS = ConfigKey.text(
            "oauth-jwks",
            "",
            "The https address or the file of the public keys that sign tokens. Enables OAuth logins.");

    public static final ConfigKey<Optional<Path>> PROVIDER_AUTHORITIES = file(
            "oauth-ca-file",
            "The only CAs that are trusted for the https address of oauth-jwks. Default: the public CAs and"
                    + " those of tls-ca-file.");

    public static final ConfigKey<String> ISSUER = ConfigKey.text(
            "oauth-issuer",
            "",
            "The iss that a token must have; several are comma separated. For SPIFFE it is the trust domain,"
                    + " as spiffe://example.org. Needed with oauth-jwks.");

    public static final ConfigKey<List<String>> AUDIENCE =
            ConfigKey.list("oauth-audience", "", "A token's aud must have one of these. Needed with oauth-jwks.");

    public static final ConfigKey<String> USER_CLAIM =
            ConfigKey.text("oauth-user-claim", "sub", "The claim of a token that has the user's name.");

    public static final ConfigKey<String> GROUPS_CLAIM = ConfigKey.text(
            "oauth-groups-claim",
            "",
            "The claim of a token that has the user's groups, such as groups or realm_access.roles. Enables ACLs for Group:NAME.");

    public static final ConfigKey<Integer> CONNECTIONS_PER_ADDRESS = ConfigKey.integer(
            "max-connections-per-address",
            0,
            0,
            1_000_000,
            "The most Kafka and gRPC connections from one IP address; further ones are closed. 0 is no limit.");

    public static final ConfigKey<Optional<Path>> AUDIT_LOG = file(
            "audit-log",
            "The file of the audit log. A relative path starts at data-dir. Unset, there is no audit log.");

    public static final ConfigKey<LineFormat> AUDIT_FORMAT =
            ConfigKey.choice("audit-format", LineFormat.TEXT, "The format of the audit log.");

    private SecurityKeys() {}

    /** All keys of this class, in the order of the reference. */
    public static List<ConfigKey<?>> all() {
        return List.of(
                MODE,
                CERTIFICATE,
                KEY,
                AUTHORITIES,
                CLIENTS_CERTIFICATE,
                CLIENTS_KEY,
                CLIENTS_AUTHORITIES,
                REVOCATIONS,
                PASSWORD,
                BROKER_SUBJECTS,
                BROKER_NAMES,
                NAME_SOURCES,
                NAME_RULES,
                MECHANISMS,
                INITIAL_USERS,
                SUPER_USERS,
                JWKS,
                PROVIDER_AUTHORITIES,
                ISSUER,
                AUDIENCE,
                USER_CLAIM,
                GROUPS_CLAIM,
                CONNECTIONS_PER_ADDRESS,
                AUDIT_LOG,
                AUDIT_FORMAT);
    }

    private static ConfigKey<Optional<Path>> file(String name, String description) {
        return new ConfigKey<>(
                name,
                "",
                "a path",
                description,
                text -> text.isEmpty() ? Optional.empty() : Optional.of(Path.of(text)));
    }

    private static Optional<Pattern> pattern(String text) {
        return text.isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(text));
    }

    private static Stream<String> parts(String text) {
        return Arrays.stream(text.split(",")).map(String::strip).filter(part -> !part.isEmpty());
    }

    private static List<NameSource> nameSources(String text) {
        List<String> named = parts(text.toUpperCase(Locale.ROOT)).toList();
        if (named.isEmpty() || !named.stream().allMatch(name -> name.matches("SUBJECT|URI|DNS|EMAIL"))) {
            throw new IllegalArgumentException("the sources are subject, uri, dns and email");
        }
        return named.stream().map(NameSource::valueOf).toList();
    }

    private static List<String> mechanisms(String text) {
        List<String> named = Arrays.stream(text.toUpperCase(Locale.ROOT).split(","))
                .map(String::strip)
                .distinct()
                .toList();
        if (!ALL_MECHANISMS.containsAll(named)) {
            throw new IllegalArgumentException("the mechanisms are " + String.join(", ", ALL_MECHANISMS));
        }
        return named;
    }

    /** Semicolons, and {@code User:} if one likes, as in Kafka: the subjects of certificates have commas. */
    private static Set<String> users(String text) {
        return Arrays.stream(text.split(";"))
                .map(name -> name.strip().replaceFirst("^" + Acl.USER, ""))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
