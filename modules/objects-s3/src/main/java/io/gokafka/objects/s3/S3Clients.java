package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigException;
import java.time.Duration;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.EnvironmentVariableCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Makes the SDK's client. The client takes no region, endpoint, proxy or credential from the machine unless a setting says so. */
final class S3Clients {
    private static final int ATTEMPTS = 3;

    /** An attempt whose bytes still move may take this many times the timeout. */
    private static final int SLOW_ATTEMPT = 3;

    private S3Clients() {}

    /** The most time of a call with all its attempts. */
    static Duration callTimeout(S3Settings settings) {
        return settings.timeout().multipliedBy(SLOW_ATTEMPT + ATTEMPTS);
    }

    static S3Client create(S3Settings settings) {
        ProfileFile noProfiles = ProfileFile.aggregator().build();
        S3ClientBuilder builder = S3Client.builder()
                .region(Region.of(settings.region()))
                .defaultsMode(DefaultsMode.STANDARD)
                .dualstackEnabled(false)
                .fipsEnabled(false)
                .credentialsProvider(credentials(settings, noProfiles))
                // Servers other than Amazon's refuse the SDK's checksums in trailers. Each upload has Content-MD5
                // instead.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(s3 -> s3.chunkedEncodingEnabled(false)
                        .pathStyleAccessEnabled(settings.endpoint().isPresent() && settings.isPathStyle()))
                .httpClientBuilder(http(settings))
                .overrideConfiguration(client -> client.defaultProfileFile(noProfiles)
                        .retryStrategy(AwsRetryStrategy.standardRetryStrategy().toBuilder()
                                .maxAttempts(ATTEMPTS)
                                .circuitBreakerEnabled(false)
                                .build())
                        .apiCallAttemptTimeout(settings.timeout().multipliedBy(SLOW_ATTEMPT))
                        .apiCallTimeout(callTimeout(settings)));
        settings.endpoint().ifPresent(builder::endpointOverride);
        try {
            return builder.build();
        } catch (IllegalArgumentException | IllegalStateException e) {
            // The SDK parses those files in spite of the empty profile. Its message may quote a line.
            throw new ConfigException(
                    "the S3 client cannot start. Check that ~/.aws/config and ~/.aws/credentials of the broker's user are well formed, or remove those files");
        }
    }

    private static Apache5HttpClient.Builder http(S3Settings settings) {
        return Apache5HttpClient.builder()
                .connectionTimeout(settings.timeout())
                .socketTimeout(settings.timeout())
                .proxyConfiguration(ProxyConfiguration.builder()
                        .useSystemPropertyValues(false)
                        .useEnvironmentVariableValues(false)
                        .build());
    }

    private static AwsCredentialsProvider credentials(S3Settings settings, ProfileFile noProfiles) {
        return switch (settings.credentials()) {
            case FILE ->
                new CredentialsFile(settings.credentialsFile()
                        .orElseThrow(() ->
                                new ConfigException("S3 needs an access key: set " + S3Settings.CREDENTIALS_FILE.name()
                                        + ", or choose another source by " + S3Settings.CREDENTIALS.name())));
            case ENVIRONMENT -> EnvironmentVariableCredentialsProvider.create();
            case INSTANCE ->
                InstanceProfileCredentialsProvider.builder()
                        .profileFile(noProfiles)
                        .build();
            case CONTAINER -> ContainerCredentialsProvider.builder().build();
            case NONE -> AnonymousCredentialsProvider.create();
        };
    }
}
