package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStore;
import io.gokafka.api.objects.ObjectStoreException;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * The objects below a prefix of a bucket. Safe for use by several threads.
 *
 * @param prefix empty, or with a {@code /} at the end
 */
record S3Store(S3Client client, String bucket, String prefix, S3Failures failures) implements ObjectStore {
    private static final int PRECONDITION_FAILED = 412;
    private static final int RANGE_NOT_SATISFIABLE = 416;
    private static final Pattern RANGE = Pattern.compile("bytes (\\d{1,18})-(\\d{1,18})/(\\d{1,18})");

    @Override
    public void put(String key, ByteBuffer content) {
        try {
            upload(PutObjectRequest.builder(), key, content);
        } catch (SdkException e) {
            throw failures.of(e);
        }
    }

    /** Reads first, because some servers ignore the condition. After a lost answer, the SDK's second attempt meets the first one's object. */
    @Override
    public boolean putIfAbsent(String key, ByteBuffer content) {
        Optional<ByteBuffer> present = read(key, 0, content.remaining() + 1);
        if (present.isPresent()) {
            return present.get().equals(content);
        }
        try {
            upload(PutObjectRequest.builder().ifNoneMatch("*"), key, content);
            return true;
        } catch (SdkException e) {
            if (e instanceof S3Exception answer && answer.statusCode() == PRECONDITION_FAILED) {
                return read(key, 0, content.remaining() + 1)
                        .filter(content::equals)
                        .isPresent();
            }
            throw failures.of(e);
        }
    }

    private void upload(PutObjectRequest.Builder request, String key, ByteBuffer content) {
        ByteBuffer bytes = content.hasArray()
                ? content
                : ByteBuffer.allocate(content.remaining())
                        .put(content.duplicate())
                        .flip();
        client.putObject(
                request.bucket(bucket).key(prefix + key).contentMD5(md5(bytes)).build(),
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
        GetObjectRequest request = GetObjectRequest.builder()
                .bucket(bucket)
                .key(prefix + key)
                .range("bytes=" + position + "-" + (position + maxBytes - 1))
                .build();
        try {
            // The body is read inside the call, so that the call's timeout and attempts cover the body.
            return Optional.of(
                    client.getObject(request, (answer, body) -> readBody(body, lengthOf(answer, position, maxBytes))));
        } catch (S3Exception e) {
            if (e.statusCode() == RANGE_NOT_SATISFIABLE) {
                return Optional.of(ByteBuffer.allocate(0));
            }
            if (S3Failures.codeOf(e).equals("NoSuchKey")) {
                return Optional.empty();
            }
            throw failures.of(e);
        } catch (SdkException e) {
            throw failures.of(e);
        }
    }

    /** The SDK accepts an answer that ignores the range. */
    private int lengthOf(GetObjectResponse answer, long position, int maxBytes) {
        long length = Objects.requireNonNullElse(answer.contentLength(), -1L);
        Matcher range = RANGE.matcher(Objects.requireNonNullElse(answer.contentRange(), ""));
        boolean isAsked = range.matches()
                ? Long.parseLong(range.group(1)) == position
                        && length == Math.min(maxBytes, Long.parseLong(range.group(3)) - position)
                : position == 0 && length <= maxBytes;
        if (!isAsked || length < 0) {
            throw ObjectStoreException.refused(failures.location()
                    + " has answered with other bytes than were asked for: use a server that supports ranges");
        }
        return (int) length;
    }

    private static ByteBuffer readBody(InputStream body, int length) {
        byte[] bytes = new byte[length];
        try {
            if (body.readNBytes(bytes, 0, length) < length) {
                throw new EOFException("the answer has ended early");
            }
            return ByteBuffer.wrap(bytes);
        } catch (IOException e) {
            throw RetryableException.create("cannot read the answer", e);
        }
    }

    @Override
    public void list(String keyPrefix, Consumer<Listed> each) {
        try {
            client.listObjectsV2Paginator(ListObjectsV2Request.builder()
                            .bucket(bucket)
                            .prefix(prefix + keyPrefix)
                            .build())
                    .contents()
                    .forEach(object -> each.accept(new Listed(object.key().substring(prefix.length()), object.size())));
        } catch (SdkException e) {
            throw failures.of(e);
        }
    }

    @Override
    public void delete(String key) {
        try {
            client.deleteObject(request -> request.bucket(bucket).key(prefix + key));
        } catch (SdkException e) {
            throw failures.of(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
