package io.gokafka.objects.s3;

import io.gokafka.api.config.ConfigKey;
import io.gokafka.api.config.Settings;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.model.ServerSideEncryption;

/** The server-side encryption that each upload requests. Downloads need no header. */
record Encryption(Kind kind, Optional<String> kmsKey) {
    enum Kind {
        DEFAULT,
        AES256,
        KMS
    }

    static final ConfigKey<Kind> KIND = ConfigKey.choice(
            S3Settings.PREFIX + "encryption",
            Kind.DEFAULT,
            "Server-side encryption to request for uploads: the bucket's default, SSE-S3 or SSE-KMS.");
    static final ConfigKey<String> KMS_KEY = S3Settings.identifier(
            "kms-key", "ARN, ID or alias of the SSE-KMS key. If set, encryption defaults to kms.");
    static final List<ConfigKey<?>> KEYS = List.of(KIND, KMS_KEY);

    static Encryption of(Settings settings) {
        if (settings.get(KIND) == Kind.AES256) {
            S3Settings.refuseIfSet(settings, KMS_KEY, KIND.name() + "=kms");
        }
        Optional<String> key = S3Settings.optional(settings, KMS_KEY);
        return new Encryption(key.isPresent() ? Kind.KMS : settings.get(KIND), key);
    }

    boolean isAskedFor() {
        return kind != Kind.DEFAULT;
    }

    void addTo(PutObjectRequest.Builder request) {
        if (isAskedFor()) {
            request.serverSideEncryption(kind == Kind.KMS ? ServerSideEncryption.AWS_KMS : ServerSideEncryption.AES256);
        }
        kmsKey.ifPresent(request::ssekmsKeyId);
    }
}
