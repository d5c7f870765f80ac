package io.gokafka.tck.objects;

import static io.gokafka.tck.objects.MockCall.denyIf;
import static io.gokafka.tck.objects.MockCall.refuseIf;
import static io.gokafka.tck.objects.MockCall.xml;

import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** The objects of {@link S3Mock}. Thread-safe. */
final class MockBucket {
    static final String KMS_KEY = "alias/backups";

    private static final String REGION = "eu-north-1";

    private record Stored(byte[] bytes, long writtenNanos) {}

    private final NavigableMap<String, Stored> objects = new TreeMap<>();
    private final Set<S3Mode> modes;

    MockBucket(Set<S3Mode> modes) {
        this.modes = modes;
    }

    synchronized List<String> keys() {
        return List.copyOf(objects.keySet());
    }

    synchronized void serve(MockCall call) throws IOException {
        String[] path = call.exchange().getRequestURI().getPath().split("/", 3);
        refuseIf(!path[1].equals(S3Mock.BUCKET), 404, "NoSuchBucket");
        if (has(S3Mode.OTHER_REGION) && !call.header("Authorization").contains("/" + REGION + "/")) {
            call.answerHeader("x-amz-bucket-region", REGION);
            throw new MockCall.Refusal(301, "PermanentRedirect", "");
        }
        switch (path.length < 3 ? "LIST" : call.exchange().getRequestMethod()) {
            case "LIST" -> list(call);
            case "PUT" -> put(call, path[2]);
            case "DELETE" -> delete(call, path[2]);
            default -> get(call, path[2]);
        }
    }

    private boolean has(S3Mode mode) {
        return modes.contains(mode);
    }

    private void put(MockCall call, String key) throws IOException {
        denyIf(has(S3Mode.DENIES_WRITE));
        checkEncryption(call);
        boolean hasSdkChecksum = !call.header("x-amz-sdk-checksum-algorithm").isEmpty();
        boolean isConditional = call.header("If-None-Match").equals("*");
        refuseIf(has(S3Mode.OVER_QUOTA), 403, "QuotaExceeded");
        refuseIf(has(S3Mode.REFUSES_SDK_CHECKSUMS) && hasSdkChecksum, 400, "InvalidArgument");
        refuseIf(
                has(S3Mode.OBJECT_LOCK)
                        && !hasSdkChecksum
                        && call.header("Content-MD5").isEmpty(),
                400,
                "InvalidRequest");
        refuseIf(has(S3Mode.REFUSES_CONDITIONS) && isConditional, 501, "NotImplemented");
        Stored present = objects.get(key);
        if (present != null) {
            refuseIf(has(S3Mode.RETENTION_RULE), 409, "ObjectLockedByBucketPolicy");
            refuseIf(isConditional && !has(S3Mode.IGNORES_CONDITIONS), 412, "PreconditionFailed");
            refuseIf(
                    has(S3Mode.THROTTLES_SAME_KEY) && System.nanoTime() - present.writtenNanos() < 1_000_000_000,
                    429,
                    "TooManyRequests");
        }
        objects.put(key, new Stored(call.body(), System.nanoTime()));
        if (has(S3Mode.EXPIRES_OBJECTS)) {
            call.answerHeader("x-amz-expiration", "expiry-date=\"Fri, 01 Jan 2100 00:00:00 GMT\", rule-id=\"old\"");
        }
        // The ETag of an encrypted object is not its MD5.
        call.answerHeader("ETag", '"' + "0".repeat(32) + '"');
        call.answer(200, "");
    }

    private void checkEncryption(MockCall call) {
        String kind = call.header("x-amz-server-side-encryption");
        refuseIf(has(S3Mode.NO_ENCRYPTION) && !kind.isEmpty(), 501, "NotImplemented");
        refuseIf(has(S3Mode.UNKNOWN_KMS_KEY), 404, "kms:KeyNotFound");
        denyIf(has(S3Mode.DEMANDS_AES256) && !kind.equals("AES256"));
        denyIf((has(S3Mode.DEMANDS_KMS) || has(S3Mode.DEMANDS_KMS_KEY)) && !kind.equals("aws:kms"));
        denyIf(has(S3Mode.DEMANDS_KMS_KEY)
                && !call.header("x-amz-server-side-encryption-aws-kms-key-id").equals(KMS_KEY));
        if (has(S3Mode.DENIES_KMS)) {
            throw new MockCall.Refusal(403, "AccessDenied", "User is not authorized to perform: kms:GenerateDataKey");
        }
    }

    private void get(MockCall call, String key) throws IOException {
        denyIf(has(S3Mode.DENIES_READ));
        Stored object = objects.get(key);
        if (object == null) {
            denyIf(has(S3Mode.HIDES_MISSING_KEYS) || has(S3Mode.DENIES_LIST));
            throw new MockCall.Refusal(404, "NoSuchKey", "");
        }
        refuseIf(has(S3Mode.ARCHIVED), 403, "InvalidObjectState");
        String[] range = call.header("Range").split("[=-]");
        int size = object.bytes().length;
        int first = Integer.parseInt(range[1]);
        int end = (int) Math.min(size, Long.parseLong(range[2]) + 1);
        refuseIf(first >= size, 416, "InvalidRange");
        call.answerHeader("Content-Range", "bytes " + first + "-" + (end - 1) + "/" + size);
        call.answer(206, Arrays.copyOfRange(object.bytes(), first, end));
    }

    private void list(MockCall call) throws IOException {
        denyIf(has(S3Mode.DENIES_LIST));
        String prefix = call.parameter("prefix");
        String asked = has(S3Mode.NO_LIST_TOKENS) ? "1" : call.parameter("max-keys");
        int max = asked.isEmpty() ? 1_000 : Integer.parseInt(asked);
        var found = objects.tailMap(call.parameter("continuation-token"), true).entrySet().stream()
                .filter(object -> object.getKey().startsWith(prefix))
                .limit(max + 1L)
                .toList();
        String storageClass = xml("StorageClass", has(S3Mode.ARCHIVED) ? "GLACIER" : "STANDARD");
        StringBuilder page = new StringBuilder(xml("IsTruncated", found.size() > max));
        found.stream()
                .limit(max)
                .map(object -> xml("Key", object.getKey())
                        + xml("Size", object.getValue().bytes().length))
                .forEach(fields -> page.append(xml("Contents", fields + storageClass)));
        if (found.size() > max && !has(S3Mode.NO_LIST_TOKENS)) {
            page.append(xml("NextContinuationToken", found.getLast().getKey()));
        }
        call.answer(200, xml("ListBucketResult", page));
    }

    private void delete(MockCall call, String key) throws IOException {
        denyIf(has(S3Mode.DENIES_DELETE));
        refuseIf(has(S3Mode.RETENTION_RULE), 409, "ObjectLockedByBucketPolicy");
        refuseIf(objects.remove(key) == null && has(S3Mode.DELETES_ONLY_PRESENT_KEYS), 404, "NoSuchKey");
        call.answer(204, "");
    }
}
