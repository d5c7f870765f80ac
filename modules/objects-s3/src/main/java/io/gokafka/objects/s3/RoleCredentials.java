package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStoreException;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/**
 * A role's temporary credentials, which the SDK gets from STS and renews. This wrapper keeps an STS failure from looking like a bucket
 * failure.
 *
 * @param action the permission that the role's trust policy must grant
 */
record RoleCredentials(AwsCredentialsProvider sessions, String role, String action) implements AwsCredentialsProvider {
    @Override
    public AwsCredentials resolveCredentials() {
        String server = "STS for role " + role;
        try {
            return sessions.resolveCredentials();
        } catch (AwsServiceException e) {
            throw ofAnswer(server, e);
        } catch (SdkException e) {
            throw S3Failures.withoutAnswer(server, CredentialSettings.STS_ENDPOINT, e);
        }
    }

    private ObjectStoreException ofAnswer(String server, AwsServiceException failure) {
        String code = S3Failures.codeOf(failure);
        String answer = server + " returned " + code + ": ";
        return switch (code) {
            case "AccessDenied" ->
                ObjectStoreException.refused(answer + "the role's trust policy must allow " + action
                        + " for the broker; also check the policy's conditions");
            case "InvalidIdentityToken", "ExpiredTokenException", "IDPRejectedClaim" ->
                ObjectStoreException.refused(
                        answer + "the web identity token has expired, or its issuer or audience is not trusted");
            case "InvalidClientTokenId", "SignatureDoesNotMatch", "ExpiredToken" ->
                ObjectStoreException.refused(answer + S3Failures.WRONG_KEY);
            case "IDPCommunicationError" ->
                ObjectStoreException.unavailable(answer + "STS cannot reach the token's issuer");
            default ->
                S3Failures.ofStatus(
                        failure, answer, "check the role ARN and " + CredentialSettings.STS_ENDPOINT.name());
        };
    }
}
