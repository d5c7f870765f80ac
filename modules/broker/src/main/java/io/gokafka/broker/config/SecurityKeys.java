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
            "With required, all ports need TLS, and a user may do only what a rule allows; 'gokafka secure init' sets that up."
                    + " A running cluster gets there by way of allowed and preferred, which also serve plain connections.");

    public static final ConfigKey<Optional<Path>> CERTIFICATE = file(
            "tls-certificate-file",
            "The broker's certificate with its chain, as PEM, DER, PKCS#12 or JKS. The TLS files are read again when they change.");

    public static final ConfigKey<Optional<Path>> KEY =
            file("tls-key-file", "The private key of that certificate, unless tls-certificate-file has it.");

    public static final ConfigKey<Optional<Path>> AUTHORITIES = file(
            "tls-ca-file",
            "The authorities that sign the certificates of brokers. They may sign those of clients, too.");

    public static final ConfigKey<Optional<Path>> CLIENTS_CERTIFICATE = file(
            "tls-clients-certificate-file",
            "The certificate that the Kafka, gRPC and HTTP ports show to clients, with its chain, as one of a public authority."
                    + " Unset, they show tls-certificate-file.");

    public static final ConfigKey<Optional<Path>> CLIENTS_KEY = file(
            "tls-clients-key-file", "The private key of that certificate, unless tls-clients-certificate-file has it.");

    public static final ConfigKey<Optional<Path>> CLIENTS_AUTHORITIES = file(
            "tls-clients-ca-file", "More authorities for the certificates of clients. These cannot sign for a broker.");

    public static final ConfigKey<List<Path>> REVOCATIONS = new ConfigKey<>(
            "tls-crl-file",
            "",
            "paths, comma separated",
            "Certificate revocation lists, as PEM or DER. A file revoked.pem beside tls-ca-file always counts;"
                    + " 'gokafka secure revoke' writes it.",
            text -> parts(text).map(Path::of).toList());

    public static final ConfigKey<Optional<Path>> PASSWORD =
            file("tls-password-file", "Has the password of key stores and of encrypted keys.");

    public static final ConfigKey<Optional<Pattern>> BROKER_SUBJECTS = new ConfigKey<>(
            "tls-broker-subjects",
            "",
            "a regular expression",
            "The subjects of brokers' certificates, as CN=node[0-9]+,O=Example. Such a certificate has all rights."
                    + " Without this and tls-broker-names, a broker's certificate must have the subject of this broker's.",
            SecurityKeys::pattern);

    public static final ConfigKey<Optional<Pattern>> BROKER_NAMES = new ConfigKey<>(
            "tls-broker-names",
            "",
            "a regular expression",
            "A DNS name or URI of brokers' certificates, as spiffe://example.org/kafka. A certificate with such an"
                    + " alternative name has all rights.",
            SecurityKeys::pattern);

    public static final ConfigKey<List<NameSource>> NAME_SOURCES = new ConfigKey<>(
            "tls-name-sources",
            "subject",
            "subject, uri, dns, email, comma separated",
            "The names in a client's certificate that tls-name-rules are tried on, in this order.",
            SecurityKeys::nameSources);

    public static final ConfigKey<UnaryOperator<String>> NAME_RULES = new ConfigKey<>(
            "tls-name-rules",
            "DEFAULT",
            "RULE:pattern/replacement/[LU] or DEFAULT, comma separated",
            "Makes a user's name from a name in a client's certificate, as Apache Kafka's ssl.principal.mapping.rules."
                    + " DEFAULT takes the whole name.",
            NameRules::parse);

    public static final ConfigKey<List<String>> MECHANISMS = new ConfigKey<>(
            "sasl-mechanisms",
            String.join(",", ALL_MECHANISMS),
            "some of these, comma separated",
            "How Kafka clients may log in. PLAIN and OAUTHBEARER are offered over TLS only, and OAUTHBEARER needs oauth-jwks.",
            SecurityKeys::mechanisms);

    public static final ConfigKey<Optional<Path>> INITIAL_USERS = file(
            "initial-users-file",
            "Users that exist before the first start; 'gokafka secure init' writes it. A later change or deletion of such a user wins over the file.");

    public static final ConfigKey<Set<String>> SUPER_USERS = new ConfigKey<>(
            "super-users",
            "",
            "names, separated by semicolons",
            "Users who may do everything, whatever the rules say.",
            SecurityKeys::users);

    public static final ConfigKey<String> JWKS = ConfigKey.text(
            "oauth-jwks",
            "",
            "The https address or the file of the public keys that sign tokens. It switches logins by token on.");

    public static final ConfigKey<Optional<Path>> PROVIDER_AUTHORITIES = file(
            "oauth-ca-file",
            "The only authorities that are trusted for the https address of oauth-jwks."
                    + " Unset, the public authorities and those of tls-ca-file are trusted.");

    public static final ConfigKey<String> ISSUER = ConfigKey.text(
            "oauth-issuer",
            "",
            "The iss that a token must have; several are comma separated. For SPIFFE it is the trust domain,"
                    + " as spiffe://example.org. Needed with oauth-jwks.");

    public static final ConfigKey<List<String>> AUDIENCE =
            ConfigKey.list("oauth-audience", "", "A token's aud must have one of these. Needed with oauth-jwks.");

    public static final ConfigKey<String> USER_CLAIM =
            ConfigKey.text("oauth-user-claim", "sub", "The claim of a token that has the user's name.");

    public static final ConfigKey<Integer> CONNECTIONS_PER_ADDRESS = ConfigKey.integer(
            "max-connections-per-address",
            0,
            0,
            1_000_000,
            "Kafka and gRPC connections from one IP address at a time; further ones are closed. 0 is no limit.");

    public static final ConfigKey<Optional<Path>> AUDIT_LOG = file(
            "audit-log",
            "The file that tells who did what, allowed or refused. A relative path starts at data-dir. Unset, there is none.");

    public static final ConfigKey<LineFormat> AUDIT_FORMAT =
            ConfigKey.choice("audit-format", LineFormat.TEXT, "The form of its lines.");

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
