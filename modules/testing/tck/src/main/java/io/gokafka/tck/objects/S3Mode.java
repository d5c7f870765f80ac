package io.gokafka.tck.objects;

/** A way in which real servers and buckets differ. {@link S3Mock} combines these modes. */
public enum S3Mode {
    /** HTTPS, with a certificate that no public authority has signed. Can only be set at startup. */
    PRIVATE_CA,
    /** Serves only requests that come through a proxy with a login. Can only be set at startup, and with {@link #PRIVATE_CA}. */
    BEHIND_PROXY,
    /** Accepts no permanent key, but issues sessions for a web identity token. */
    WEB_IDENTITY,
    /** Only an assumed role with an external ID may use the bucket. */
    ASSUMED_ROLE,
    /** Sessions expire so soon that a client renews them after a second. */
    SHORT_SESSIONS,
    /** Redirects requests that are signed for a region other than eu-north-1. */
    OTHER_REGION,
    /** A policy denies uploads without SSE-S3. */
    DEMANDS_AES256,
    /** A policy denies uploads without SSE-KMS. */
    DEMANDS_KMS,
    /** A policy denies uploads without SSE-KMS and a specific key. */
    DEMANDS_KMS_KEY,
    /** The KMS key's policy denies uploads. */
    DENIES_KMS,
    /** Reports an unknown KMS key, with MinIO's message. */
    UNKNOWN_KMS_KEY,
    /** Responds to a request for encryption with 501, as MinIO without a KMS does. */
    NO_ENCRYPTION,
    /** Demands a checksum of each upload, as a bucket with Object Lock does. */
    OBJECT_LOCK,
    /** Refuses to replace or delete objects, as a bucket lock of R2 does. */
    RETENTION_RULE,
    /** Responds to a read of a missing key with 403. */
    HIDES_MISSING_KEYS,
    /** Lacks s3:GetObject. */
    DENIES_READ,
    /** Lacks s3:ListBucket, and so hides missing keys too. */
    DENIES_LIST,
    /** Lacks s3:PutObject. */
    DENIES_WRITE,
    /** Lacks s3:DeleteObject. */
    DENIES_DELETE,
    /** All objects are in Glacier. */
    ARCHIVED,
    /** Announces that a lifecycle rule will delete each new object. */
    EXPIRES_OBJECTS,
    /** Responds to If-None-Match with 501, as Backblaze B2 does. */
    REFUSES_CONDITIONS,
    /** Replaces an object in spite of If-None-Match. */
    IGNORES_CONDITIONS,
    /** Rejects the checksums and trailers that the AWS SDK sends by default. */
    REFUSES_SDK_CHECKSUMS,
    /** Responds to the deletion of a missing key with 404, as GCS does. */
    DELETES_ONLY_PRESENT_KEYS,
    /** Responds to a second write of a key within a second with 429, as R2 can. */
    THROTTLES_SAME_KEY,
    /** Responds to uploads with 403 QuotaExceeded, as Ceph does. */
    OVER_QUOTA,
    /** Truncates each listing after one object without a continuation token, as a server without ListObjectsV2 does after a page. */
    NO_LIST_TOKENS
}
