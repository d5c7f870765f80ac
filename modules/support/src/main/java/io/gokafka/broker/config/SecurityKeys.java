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

/**
 * TLS, authentication, permissions and the audit log. No setting holds a secret, because clients can read settings and flags appear in the
 * process list.
 */
public final class SecurityKeys {
    /** All supported SASL mechanisms. */
    private static final List<String> ALL_MECHANISMS =
            List.of("SCRAM-SHA-512", "SCRAM-SHA-256", "PLAIN", "OAUTHBEARER");

    public static final ConfigKey<SecurityMode> MODE = ConfigKey.choice(
            "security",
            SecurityMode.OFF,
            "Security mode. With required, every port uses TLS and users can do only what ACLs allow; 'gokafka secure init' sets this up. To migrate a running cluster, go through allowed and preferred, which also accept plaintext connections.");

    public static final ConfigKey<Optional<Path>> CERTIFICATE = file(
            "tls-certificate-file",
            "Broker certificate and its chain, in PEM, DER, PKCS#12 or JKS format. TLS files are reloaded when they change.");

    public static final ConfigKey<Optional<Path>> KEY =
            file("tls-key-file", "Broker private key, if it is not in tls-certificate-file.");

    public static final ConfigKey<Optional<Path>> AUTHORITIES =
            file("tls-ca-file", "CAs that sign broker certificates. They can also sign client certificates.");

    public static final ConfigKey<Optional<Path>> CLIENTS_CERTIFICATE = file(
            "tls-clients-certificate-file",
            "Certificate chain presented to clients on the Kafka, gRPC and HTTP ports, for example one from a public CA. Defaults to tls-certificate-file.");

    public static final ConfigKey<Optional<Path>> CLIENTS_KEY =
            file("tls-clients-key-file", "Private key for tls-clients-certificate-file, if it is not in that file.");

    public static final ConfigKey<Optional<Path>> CLIENTS_AUTHORITIES = file(
            "tls-clients-ca-file",
            "Additional CAs for client certificates. They are not trusted for broker certificates.");

    public static final ConfigKey<List<Path>> REVOCATIONS = new ConfigKey<>(
            "tls-crl-file",
            "",
            "comma-separated list of paths",
            "Certificate revocation lists, in PEM or DER format. A revoked.pem file next to tls-ca-file, as written by 'gokafka secure revoke', is always loaded.",
            text -> parts(text).map(Path::of).toList());

    public static final ConfigKey<Optional<Path>> PASSWORD =
            file("tls-password-file", "File containing the password for keystores and encrypted keys.");

    public static final ConfigKey<Optional<Pattern>> BROKER_SUBJECTS = new ConfigKey<>(
            "tls-broker-subjects",
            "",
            "a regular expression",
            "Pattern for the subjects of broker certificates, such as CN=node[0-9]+,O=Example. A matching certificate has all permissions. If neither this nor tls-broker-names is set, other brokers must present the same subject as this one.",
            SecurityKeys::pattern);

    public static final ConfigKey<Optional<Pattern>> BROKER_NAMES = new ConfigKey<>(
            "tls-broker-names",
            "",
            "a regular expression",
            "Pattern for a DNS name or URI in broker certificates, such as spiffe://example.org/kafka. A certificate with a matching subject alternative name has all permissions.",
            SecurityKeys::pattern);

    public static final ConfigKey<List<NameSource>> NAME_SOURCES = new ConfigKey<>(
            "tls-name-sources",
            "subject",
            "comma-separated list of subject, uri, dns, email",
            "Client certificate fields that tls-name-rules are applied to, in order.",
            SecurityKeys::nameSources);

    public static final ConfigKey<UnaryOperator<String>> NAME_RULES = new ConfigKey<>(
            "tls-name-rules",
            "DEFAULT",
            "comma-separated list of RULE:pattern/replacement/[LU] or DEFAULT",
            "Rules that map a name in a client certificate to a username, like Kafka's ssl.principal.mapping.rules. DEFAULT uses the full name.",
            NameRules::parse);

    public static final ConfigKey<List<String>> MECHANISMS = new ConfigKey<>(
            "sasl-mechanisms",
            String.join(",", ALL_MECHANISMS),
            "comma-separated list of " + String.join(", ", ALL_MECHANISMS),
            "SASL mechanisms enabled for Kafka clients. PLAIN and OAUTHBEARER require TLS or kafka-allow-sasl-plaintext, and OAUTHBEARER also requires oauth-jwks.",
            SecurityKeys::mechanisms);

    public static final ConfigKey<Optional<Path>> INITIAL_USERS = file(
            "initial-users-file",
            "File of users that exist from the first start, as written by 'gokafka secure init'. Changing or deleting one of these users later overrides the file.");

    public static final ConfigKey<Set<String>> SUPER_USERS = new ConfigKey<>(
            "super-users",
            "",
            "semicolon-separated list of names",
            "Users with full access, regardless of ACLs.",
            SecurityKeys::users);

    public static final ConfigKey<String> JWKS = ConfigKey.text(
            "oauth-jwks",
            "",
            "HTTPS URL or file containing the public keys used to verify tokens. Enables OAuth authentication.");

    public static final ConfigKey<Optional<Path>> PROVIDER_AUTHORITIES = file(
            "oauth-ca-file",
            "CAs to trust for the oauth-jwks URL, replacing the default of the public CAs plus those in tls-ca-file.");

    public static final ConfigKey<String> ISSUER = ConfigKey.text(
            "oauth-issuer",
            "",
            "Accepted token issuers (the iss claim), comma-separated. For SPIFFE, use the trust domain, such as spiffe://example.org. Required with oauth-jwks.");

    public static final ConfigKey<List<String>> AUDIENCE = ConfigKey.list(
            "oauth-audience",
            "",
            "Accepted token audiences; the aud claim must contain one of them. Required with oauth-jwks.");

    public static final ConfigKey<String> USER_CLAIM =
            ConfigKey.text("oauth-user-claim", "sub", "Token claim that holds the username.");

    public static final ConfigKey<String> GROUPS_CLAIM = ConfigKey.text(
            "oauth-groups-claim",
            "",
            "Token claim that holds the user's groups, such as groups or realm_access.roles. Enables ACLs for Group:NAME.");

    public static final ConfigKey<Integer> CONNECTIONS_PER_ADDRESS = ConfigKey.integer(
            "max-connections-per-address",
            0,
            0,
            1_000_000,
            "Maximum number of Kafka and gRPC connections per IP address; additional connections are closed. 0 means no limit.");

    public static final ConfigKey<Optional<Path>> AUDIT_LOG = file(
            "audit-log",
            "Path of the audit log; a relative path is resolved against data-dir. If unset, audit logging is disabled.");

    public static final ConfigKey<LineFormat> AUDIT_FORMAT =
            ConfigKey.choice("audit-format", LineFormat.TEXT, "Format of the audit log.");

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
            throw new IllegalArgumentException("unknown source");
        }
        return named.stream().map(NameSource::valueOf).toList();
    }

    private static List<String> mechanisms(String text) {
        List<String> named = Arrays.stream(text.toUpperCase(Locale.ROOT).split(","))
                .map(String::strip)
                .distinct()
                .toList();
        if (!ALL_MECHANISMS.containsAll(named)) {
            throw new IllegalArgumentException("unsupported mechanism");
        }
        return named;
    }

    /**
     * As in Kafka, names are separated by semicolons, because certificate subjects contain commas. The {@code User:} prefix is optional.
     */
    private static Set<String> users(String text) {
        return Arrays.stream(text.split(";"))
                .map(name -> name.strip().replaceFirst("^" + Acl.USER, ""))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toUnmodifiableSet());
    }
}
