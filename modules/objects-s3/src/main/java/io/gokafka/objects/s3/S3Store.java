package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.objects.s3.S3Failures.Call;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.ObjectStorageClass;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/**
 * The objects under a prefix in a bucket. Thread-safe.
 *
 * @param prefix empty, or ending with {@code /}
 */
record S3Store(S3Clients clients, String bucket, String prefix, Encryption encryption, S3Failures failures)
        implements ObjectStore {
    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final int NOT_IMPLEMENTED = 501;
    private static final int PAGE = 1_000;
    private static final int SEARCHED_FOR_ARCHIVED = 10 * PAGE;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");

    @Override
    public void put(String key, ByteBuffer content) {
        try {
            upload(PutObjectRequest.builder(), key, content);
        } catch (SdkException e) {
            throw failures.of(Call.WRITE, key, e);
        }
    }

    /** Reads first, because some servers ignore the condition. After a lost response, the SDK's retry finds the first attempt's object. */
    @Override
    public boolean putIfAbsent(String key, ByteBuffer content) {
        Optional<ByteBuffer> present = read(key, 0, content.remaining() + 1);
        if (present.isPresent()) {
            return present.get().equals(content);
        }
        Conditional outcome = uploadIfAbsent(key, content);
        if (outcome == Conditional.UNSUPPORTED) {
            put(key, content);
        }
        return outcome == Conditional.STORED
                || read(key, 0, content.remaining() + 1).filter(content::equals).isPresent();
    }

    private enum Conditional {
        STORED,
        PRESENT,
        UNSUPPORTED
    }

    private Conditional uploadIfAbsent(String key, ByteBuffer content) {
        try {
            upload(PutObjectRequest.builder().ifNoneMatch("*"), key, content);
            return Conditional.STORED;
        } catch (SdkException e) {
            if (S3Failures.hasStatus(e, PRECONDITION_FAILED)) {
                return Conditional.PRESENT;
            }
            if (S3Failures.hasStatus(e, NOT_IMPLEMENTED) || S3Failures.hasCode(e, "NotImplemented")) {
                return Conditional.UNSUPPORTED;
            }
            throw failures.of(Call.WRITE, key, e);
        }
    }

    private PutObjectResponse upload(PutObjectRequest.Builder request, String key, ByteBuffer content) {
        ByteBuffer bytes = content.hasArray()
                ? content
                : ByteBuffer.allocate(content.remaining())
                        .put(content.duplicate())
                        .flip();
        encryption.addTo(request);
        return clients.s3()
                .putObject(
                        request.bucket(bucket)
                                .key(prefix + key)
                                .contentMD5(md5(bytes))
                                .build(),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(
                                        bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining()),
                                bytes.remaining(),
                                "application/octet-stream"));
    }

    private static String md5(ByteBuffer content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(content.duplicate());
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has MD5", e);
        }
    }

    @Override
    public Optional<ByteBuffer> read(String key, long position, int maxBytes) {
        try {
            return download(key, position, maxBytes);
        } catch (SdkException e) {
            if (!S3Failures.isDenial(e)) {
                throw failures.of(Call.READ, key, e);
            }
        }
        // S3 may deny reading a missing key to a caller that can list only a prefix. The second download finds an
        // object written after the
        // first.
        try {
            return isListed(key) ? download(key, position, maxBytes) : Optional.empty();
        } catch (SdkException e) {
            throw failures.of(Call.READ, key, e);
        }
    }

    /** A key is listed before all longer keys that start with it. */
    private boolean isListed(String key) {
        try {
            return objects(key, 1).limit(1).anyMatch(object -> object.key().equals(prefix + key));
        } catch (SdkException e) {
            throw failures.of(Call.LIST, key, e);
        }
    }

    private Optional<ByteBuffer> download(String key, long position, int maxBytes) {
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + key)
                .range("bytes=" + position + "-" + (position + maxBytes - 1))
                .build();
        try {
            // The body is read inside the call, so that the call's timeout and retries cover it.
            return Optional.of(clients.s3()
                    .getObject(request, (answer, body) -> readBody(body, lengthOf(answer, position, maxBytes))));
        } catch (S3Exception e) {
            if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
                return Optional.of(ByteBuffer.allocate(0));
            }
            if (S3Failures.hasCode(e, "NoSuchKey")) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The SDK accepts a response that ignores the range. */
    private int lengthOf(GetObjectResponse answer, long position, int maxBytes) {
        long length = Objects.requireNonNullElse(answer.contentLength(), -1L);
        Matcher range = RANGE.matcher(Objects.requireNonNullElse(answer.contentRange(), ""));
        boolean isAsked = range.matches()
                ? Long.parseLong(range.group(1)) == position
                        && length == Math.min(maxBytes, Long.parseLong(range.group(3)) - position)
                : position == 0 && length <= maxBytes;
        if (!isAsked || length < 0) {
            throw ObjectStoreException.refused(failures.location()
                    + " returned a different byte range than requested: use a server that supports range requests");
        }
        return (int) length;
    }

    private static ByteBuffer readBody(InputStream body, int length) {
        byte[] bytes = new byte[length];
        try {
            if (body.readNBytes(bytes, 0, length) < length) {
                throw new EOFException("the response ended prematurely");
            }
            return ByteBuffer.wrap(bytes);
        } catch (IOException e) {
            throw RetryableException.create("cannot read the response", e);
        }
    }

    @Override
    public void list(String keyPrefix, Consumer<Listed> each) {
        try {
            objects(keyPrefix, PAGE)
                    .forEach(object -> each.accept(new Listed(object.key().substring(prefix.length()), object.size())));
        } catch (SdkException e) {
            throw failures.of(Call.LIST, keyPrefix, e);
        }
    }

    private Stream<S3Object> objects(String keyPrefix, int pageSize) {
        return clients
                .s3()
                .listObjectsV2Paginator(request ->
                        request.bucket(bucket).prefix(prefix + keyPrefix).maxKeys(pageSize))
                .stream()
                .flatMap(this::contentsOf);
    }

    /** The SDK treats a page without a token as the last one, and any other XML as an empty list, which would make objects seem lost. */
    private Stream<S3Object> contentsOf(ListObjectsV2Response page) {
        if (!Objects.equals(page.isTruncated(), false)
                && Objects.requireNonNullElse(page.nextContinuationToken(), "").isEmpty()) {
            throw ObjectStoreException.refused(
                    failures.location() + " returned an incomplete listing: use a server that supports ListObjectsV2");
        }
        return page.contents().stream();
    }

    @Override
    public void delete(String key) {
        try {
            clients.s3().deleteObject(request -> request.bucket(bucket).key(prefix + key));
        } catch (SdkException e) {
            // GCS returns an error when deleting a missing object.
            if (!S3Failures.hasCode(e, "NoSuchKey")) {
                throw failures.of(Call.DELETE, key, e);
            }
        }
    }

    @Override
    public List<String> findRisks(String scratchKey) {
        ByteBuffer content = ByteBuffer.allocate(1);
        List<String> risks = new ArrayList<>();
        if (uploadIfAbsent(scratchKey, content) != Conditional.PRESENT) {
            risks.add(
                    "the server does not support conditional writes (If-None-Match), so two clusters that claim this prefix at the same time may both initially succeed; give each cluster its own prefix");
        }
        try {
            if (upload(PutObjectRequest.builder(), scratchKey, content).expiration() != null) {
                risks.add(
                        "a lifecycle rule deletes objects, but new backups and tiered topics depend on old ones; remove the rule");
            }
        } catch (SdkException e) {
            throw failures.of(Call.WRITE, scratchKey, e);
        }
        if (hasArchivedObjects()) {
            risks.add(
                    "some objects are archived and cannot be read until you restore them in the bucket; make sure that no lifecycle rule archives objects");
        }
        return risks;
    }

    private boolean hasArchivedObjects() {
        try {
            return objects("", PAGE)
                    .limit(SEARCHED_FOR_ARCHIVED)
                    .map(S3Object::storageClass)
                    .anyMatch(kind -> kind == ObjectStorageClass.GLACIER || kind == ObjectStorageClass.DEEP_ARCHIVE);
        } catch (SdkException e) {
            throw failures.of(Call.LIST, "", e);
        }
    }

    @Override
    public void close() {
        clients.close();
    }
}
