package io.gokafka.objects.s3;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import software.amazon.awssdk.core.exception.RetryableException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.services.s3.model.DeleteObjectRequest;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;

/**
 * Fails an attempt to write unless the response confirms it. The SDK looks only at the status, but a server may send 200 and then an error
 * document, and a proxy may send 200 with a page of its own. Thread-safe.
 */
final class WriteConfirmation implements ExecutionInterceptor {
    private static final int MAX_BODY_BYTES = 16 << 10;

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        boolean isUpload = context.request() instanceof PutObjectRequest;
        if (!context.httpResponse().isSuccessful() || !(isUpload || context.request() instanceof DeleteObjectRequest)) {
            return;
        }
        String status = "the server returned status " + context.httpResponse().statusCode();
        InputStream body = context.responseBody().orElseGet(InputStream::nullInputStream);
        try {
            boolean hasError =
                    new String(body.readNBytes(MAX_BODY_BYTES), StandardCharsets.ISO_8859_1).contains("<Error");
            if (hasError
                    || (isUpload
                            && context.httpResponse()
                                    .firstMatchingHeader("ETag")
                                    .isEmpty())) {
                body.close();
                throw RetryableException.create(
                        status + (hasError ? " with an error document" : " without an ETag to confirm the upload"));
            }
        } catch (IOException e) {
            throw RetryableException.create("cannot read the response", e);
        }
    }
}
