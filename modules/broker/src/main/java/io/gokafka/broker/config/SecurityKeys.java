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
            "The broker's certificate with its chain, as PEM or PKCS#12. The TLS files are read again when they change.");

    public static final ConfigKey<Optional<Path>> KEY =
            file("tls-key-file", "Its private key as PEM, unless tls-certificate-file has it.");

    public static final ConfigKey<Optional<Path>> AUTHORITIES = file(
            "tls-ca-file", "The authorities that sign the certificates of brokers and clients, as PEM or PKCS#12.");

    public static final ConfigKey<Optional<Path>> PASSWORD =
            file("tls-password-file", "Has the password of PKCS#12 files, or of an encrypted key.");

    public static final ConfigKey<Optional<Pattern>> BROKER_SUBJECTS = new ConfigKey<>(
            "tls-broker-subjects",
            "",
            "a regular expression",
            "The subjects of brokers' certificates, as CN=node[0-9]+,O=Example. Such a certificate has all rights."
                    + " Unset, it is the subject of this broker's own.",
            text -> text.isEmpty() ? Optional.empty() : Optional.of(Pattern.compile(text)));

    public static final ConfigKey<UnaryOperator<String>> NAME_RULES = new ConfigKey<>(
            "tls-name-rules",
            "DEFAULT",
            "RULE:pattern/replacement/[LU] or DEFAULT, comma separated",
            "Makes a user's name from the subject of a client's certificate, as Apache Kafka's ssl.principal.mapping.rules."
                    + " DEFAULT takes the whole subject.",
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

    public static final ConfigKey<String> ISSUER =
            ConfigKey.text("oauth-issuer", "", "The iss that a token must have. Needed with oauth-jwks.");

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
                PASSWORD,
                BROKER_SUBJECTS,
                NAME_RULES,
                MECHANISMS,
                INITIAL_USERS,
                SUPER_USERS,
                JWKS,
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
