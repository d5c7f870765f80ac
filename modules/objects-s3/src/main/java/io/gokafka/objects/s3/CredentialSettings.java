package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the access key comes from.
 *
 * @param role the role to assume with the source's key
 * @param stsEndpoint empty for Amazon's STS in the configured region
 */
record CredentialSettings(
        Source source,
        Optional<Path> file,
        Optional<WebIdentity> webIdentity,
        Optional<String> role,
        Optional<String> externalId,
        Optional<URI> stsEndpoint) {
    enum Source {
        FILE,
        ENVIRONMENT,
        INSTANCE,
        CONTAINER,
        WEB_IDENTITY,
        NONE;

        String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        static Source parse(String text) {
            return Stream.of(values())
                    .filter(source -> source.text().equals(text))
                    .findFirst()
                    .orElseThrow(
                            () -> new IllegalArgumentException("'" + text + "' is not a valid credentials source"));
        }
    }

    record WebIdentity(String role, Path tokenFile) {}

    static final ConfigKey<Source> SOURCE = new ConfigKey<>(
            S3Settings.PREFIX + "credentials",
            Source.FILE.text(),
            Stream.of(Source.values()).map(Source::text).collect(Collectors.joining(", ")),
            "Source of the access key: the credentials file, the AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY environment variables, an EC2 instance role, an ECS task or EKS Pod Identity role, a service account role (IRSA), or none.",
            Source::parse);
    static final ConfigKey<Path> FILE = ConfigKey.path(
            S3Settings.PREFIX + "credentials-file",
            "",
            "File containing the lines aws_access_key_id=..., aws_secret_access_key=... and optionally aws_session_token=.... Changes take effect immediately.");
    static final ConfigKey<String> WEB_ROLE = S3Settings.identifier(
            "web-identity-role", "Role ARN for web-identity. Defaults to the AWS_ROLE_ARN environment variable.");
    static final ConfigKey<Path> TOKEN_FILE = ConfigKey.path(
            S3Settings.PREFIX + "web-identity-token-file",
            "",
            "Token file for web-identity, reread for each new session. Defaults to the AWS_WEB_IDENTITY_TOKEN_FILE environment variable.");
    static final ConfigKey<String> ROLE = S3Settings.identifier(
            "assume-role",
            "ARN of a role for the broker to assume using its credentials, such as a role in another account.");
    static final ConfigKey<String> EXTERNAL_ID =
            S3Settings.identifier("external-id", "External ID required by the assumed role.");
    static final ConfigKey<URI> STS_ENDPOINT = S3Settings.server(
            "sts-endpoint",
            "STS endpoint that issues role credentials. Defaults to the S3 endpoint if one is set, and otherwise to the regional AWS STS endpoint.");
    static final List<ConfigKey<?>> KEYS = List.of(SOURCE, FILE, WEB_ROLE, TOKEN_FILE, ROLE, EXTERNAL_ID, STS_ENDPOINT);

    /** Consults the environment only for web-identity. Throws {@link ConfigException}. */
    static CredentialSettings of(Settings settings, Map<String, String> environment) {
        Source source = settings.get(SOURCE);
        Optional<WebIdentity> webIdentity = webIdentity(settings, environment);
        Optional<Path> file = S3Settings.optional(settings, FILE);
        Optional<String> role = S3Settings.optional(settings, ROLE);
        if (source == Source.FILE && file.isEmpty()) {
            throw new ConfigException("S3 requires an access key: set " + FILE.name()
                    + ", or choose another source with " + SOURCE.name());
        }
        if (source == Source.NONE) {
            S3Settings.refuseIfSet(settings, ROLE, "a source in " + SOURCE.name());
        }
        if (role.isEmpty()) {
            S3Settings.refuseIfSet(settings, EXTERNAL_ID, ROLE.name());
        }
        // MinIO and Ceph serve STS at their own endpoint, and a token meant for them must not be sent to Amazon.
        Optional<URI> sts = S3Settings.optional(settings, STS_ENDPOINT)
                .or(() -> S3Settings.optional(settings, S3Settings.ENDPOINT));
        return new CredentialSettings(source, file, webIdentity, role, S3Settings.optional(settings, EXTERNAL_ID), sts);
    }

    private static Optional<WebIdentity> webIdentity(Settings settings, Map<String, String> environment) {
        if (settings.get(SOURCE) != Source.WEB_IDENTITY) {
            S3Settings.refuseIfSet(settings, WEB_ROLE, SOURCE.name() + "=web-identity");
            S3Settings.refuseIfSet(settings, TOKEN_FILE, SOURCE.name() + "=web-identity");
            return Optional.empty();
        }
        return Optional.of(new WebIdentity(
                S3Settings.optional(settings, WEB_ROLE)
                        .orElseGet(() -> variable(environment, "AWS_ROLE_ARN", WEB_ROLE)),
                S3Settings.optional(settings, TOKEN_FILE)
                        .orElseGet(() -> Path.of(variable(environment, "AWS_WEB_IDENTITY_TOKEN_FILE", TOKEN_FILE)))));
    }

    private static String variable(Map<String, String> environment, String name, ConfigKey<?> key) {
        String value = environment.getOrDefault(name, "").strip();
        if (value.isEmpty()) {
            throw new ConfigException(
                    "web-identity requires " + key.name() + " or the environment variable " + name
                            + ". On EKS, annotate the pod's service account with eks.amazonaws.com/role-arn and re-create the pod");
        }
        return value;
    }
}
