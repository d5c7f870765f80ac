package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.objects.ObjectStoreException;
import java.security.cert.CertificateException;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLPeerUnverifiedException;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.SdkException;

/** Translates SDK failures into messages for operators. The server's own text is omitted, because it may quote the access key. */
record S3Failures(String location, String bucket, Encryption encryption) {
    static final String WRONG_KEY = "the access key is invalid; fix the brokers' credentials";

    private static final String ENCRYPTION_KEYS = Encryption.KIND.name() + " and " + Encryption.KMS_KEY.name();

    private static final int REQUEST_TIMEOUT = 408;
    private static final int CLIENT_CLOSED_REQUEST = 499;

    private static final Set<String> DAMAGED_UPLOAD = Set.of(
            "BadDigest",
            "InvalidDigest",
            "IncompleteBody",
            "ClientDisconnect",
            "RequestTimeout",
            "XAmzContentSHA256Mismatch");
    private static final Set<String> CONFLICT = Set.of("ConditionalRequestConflict", "OperationAborted");

    /** The operation that failed. */
    enum Call {
        READ,
        LIST,
        WRITE,
        DELETE
    }

    static String codeOf(AwsServiceException answer) {
        String code = answer.awsErrorDetails() == null
                ? null
                : answer.awsErrorDetails().errorCode();
        return code != null && code.matches("[\\w.:]{1,64}") ? code : "status " + answer.statusCode();
    }

    static boolean hasCode(SdkException failure, String code) {
        return failure instanceof AwsServiceException answer && codeOf(answer).equals(code);
    }

    static boolean hasStatus(SdkException failure, int status) {
        return failure instanceof AwsServiceException answer && answer.statusCode() == status;
    }

    /** Whether a permission is missing, as opposed to a wrong key or an archived object. */
    static boolean isDenial(SdkException failure) {
        return hasCode(failure, "AccessDenied") || hasCode(failure, "status 403");
    }

    /** Whether the server's response says that the same request may succeed later. Decides both the SDK's retries and the callers'. */
    static boolean isTransient(Throwable failure) {
        return failure instanceof AwsServiceException answer
                && transientCause(answer).isPresent();
    }

    private static Optional<String> transientCause(AwsServiceException failure) {
        String code = codeOf(failure);
        int status = failure.statusCode();
        if (DAMAGED_UPLOAD.contains(code)) {
            return Optional.of("the upload did not arrive intact");
        }
        if (CONFLICT.contains(code)) {
            return Optional.of("another request is modifying the same object");
        }
        if (status == REQUEST_TIMEOUT || status == CLIENT_CLOSED_REQUEST) {
            return Optional.of("the request did not arrive in time");
        }
        return (status >= 500 && status != 501)
                        || failure.isThrottlingException()
                        || code.equals("KMS.ThrottlingException")
                ? Optional.of("the server is overloaded or failing")
                : Optional.empty();
    }

    ObjectStoreException of(Call call, String key, SdkException failure) {
        return failure instanceof AwsServiceException answer
                ? ofAnswer(call, key, answer)
                : withoutAnswer(location, S3Settings.ENDPOINT, failure);
    }

    static ObjectStoreException withoutAnswer(String server, ConfigKey<?> endpoint, SdkException failure) {
        Throwable cause = failure;
        boolean isUntrusted = false;
        while (cause.getCause() != null) {
            cause = cause.getCause();
            isUntrusted |= cause instanceof CertificateException || cause instanceof SSLPeerUnverifiedException;
        }
        if (cause instanceof ObjectStoreException own) {
            return own;
        }
        return isUntrusted
                ? ObjectStoreException.refused(server + " presented an untrusted certificate: " + cause.getMessage()
                        + ". Add its CA to " + Connections.CA_FILE.name() + ", and use the certificate's hostname in "
                        + endpoint.name())
                : ObjectStoreException.unavailable("request to " + server + " failed: " + cause.getMessage()
                        + ". Check the server, " + endpoint.name() + ", " + Connections.PROXY.name() + " and "
                        + CredentialSettings.SOURCE.name());
    }

    private ObjectStoreException ofAnswer(Call call, String key, AwsServiceException failure) {
        String code = codeOf(failure);
        String answer = location + " returned " + code + ": ";
        return switch (code) {
            case "NoSuchBucket" -> ObjectStoreException.refused(answer + "create bucket " + bucket + " or fix the URL");
            case "InvalidAccessKeyId", "SignatureDoesNotMatch", "ExpiredToken", "InvalidToken", "Unauthorized" ->
                ObjectStoreException.refused(answer + WRONG_KEY);
            case "PermanentRedirect", "AuthorizationHeaderMalformed", "IllegalLocationConstraintException" ->
                ObjectStoreException.refused(answer + "set " + S3Settings.REGION.name() + " to the bucket's region");
            case "RequestTimeTooSkewed" -> ObjectStoreException.refused(answer + "synchronize the broker's clock");
            case "InvalidObjectState" ->
                ObjectStoreException.refused(
                        answer + "object " + key
                                + " is archived. Restore it in the bucket, and make sure that no lifecycle rule archives objects");
            case "QuotaExceeded", "XMinioAdminBucketQuotaExceeded", "XMinioStorageFull" ->
                ObjectStoreException.refused(answer + "the bucket is full; increase its quota or add capacity");
            case "ObjectLockedByBucketPolicy", "RetentionPolicyNotMet" ->
                ObjectStoreException.refused(answer + "a retention rule on the bucket prevents "
                        + (call == Call.DELETE ? "deleting" : "overwriting") + " objects");
            default -> ofStatus(failure, answer, advice(call, failure));
        };
    }

    /** {@code advice} applies when the server itself rejected the request. */
    static ObjectStoreException ofStatus(AwsServiceException failure, String answer, String advice) {
        Optional<String> cause = transientCause(failure);
        if (cause.isPresent()) {
            return ObjectStoreException.unavailable(answer + cause.get());
        }
        return ObjectStoreException.refused(answer
                + (failure.statusCode() == 407
                        ? "the proxy requires valid credentials in " + Connections.PROXY_LOGIN.name()
                        : advice));
    }

    private String advice(Call call, AwsServiceException failure) {
        int status = failure.statusCode();
        if (codeOf(failure).toLowerCase(Locale.ROOT).startsWith("kms")) {
            return "the KMS key cannot be used; check that it exists in the bucket's region and is enabled";
        }
        if (status == 403) {
            if (String.valueOf(failure.getMessage()).contains("perform: kms:")) {
                return "allow kms:GenerateDataKey and kms:Decrypt on the KMS key";
            }
            // S3 includes an error code when it rejects a request, but a proxy does not.
            return missingRight(call)
                    + (hasCode(failure, "status 403") ? ". The request may also have been rejected by a proxy" : "");
        }
        return call == Call.WRITE && encryption.isAskedFor() && (status == 400 || status == 501)
                ? "the server may not support this encryption type or have this key; check " + ENCRYPTION_KEYS
                : "check that " + S3Settings.ENDPOINT.name() + " points to an S3 server";
    }

    private static String missingRight(Call call) {
        return switch (call) {
            case READ -> "read access denied; allow s3:GetObject";
            case LIST -> "list access denied; allow s3:ListBucket";
            case DELETE -> "delete access denied; old objects will remain until you allow s3:DeleteObject";
            case WRITE ->
                "write access denied; allow s3:PutObject. If the bucket policy requires encryption, set "
                        + ENCRYPTION_KEYS + " to match it";
        };
    }
}
