package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStoreException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Says what a failure of the SDK means for an operator. A server's own text is left out, because it may quote the access key. */
record S3Failures(String location, String bucket) {
    static String codeOf(AwsServiceException answer) {
        String code = answer.awsErrorDetails() == null
                ? null
                : answer.awsErrorDetails().errorCode();
        return code != null && code.matches("[\\w.]{1,64}") ? code : "status " + answer.statusCode();
    }

    ObjectStoreException of(SdkException failure) {
        if (failure instanceof AwsServiceException answer) {
            return ofAnswer(answer.statusCode(), codeOf(answer));
        }
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        return cause instanceof ObjectStoreException own
                ? own
                : ObjectStoreException.unavailable(
                        location + " cannot be used: " + cause.getMessage() + ". Check the server, "
                                + S3Settings.ENDPOINT.name() + " and " + S3Settings.CREDENTIALS.name());
    }

    private ObjectStoreException ofAnswer(int status, String code) {
        String answer = location + " answers " + code + ": ";
        return switch (code) {
            case "NoSuchBucket" ->
                ObjectStoreException.refused(answer + "create the bucket " + bucket + ", or correct the URL");
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken" ->
                ObjectStoreException.refused(answer + "the access key is wrong; correct the brokers' credentials");
            case "PermanentRedirect", "AuthorizationHeaderMalformed" ->
                ObjectStoreException.refused(answer + "set the bucket's region in " + S3Settings.REGION.name());
            case "RequestTimeTooSkewed" -> ObjectStoreException.refused(answer + "correct the broker's clock");
            case "BadDigest",
                    "InvalidDigest",
                    "RequestTimeout",
                    "ConditionalRequestConflict",
                    "XAmzContentSHA256Mismatch" ->
                ObjectStoreException.unavailable(answer + "an upload has not arrived whole");
            default -> ofStatus(status, answer);
        };
    }

    private static ObjectStoreException ofStatus(int status, String answer) {
        if (status >= 500 || status == 429) {
            return ObjectStoreException.unavailable(answer + "the server is busy, or has failed");
        }
        return ObjectStoreException.refused(answer
                + (status == 403
                        ? "the access key needs GetObject and ListBucket, and for backups PutObject and DeleteObject"
                        : "check that " + S3Settings.ENDPOINT.name() + " names an S3 server"));
    }
}
