package io.gokafka.objects.s3;

import io.gokafka.api.objects.ObjectStoreException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/**
 * Reads an access key from a file on every request, so that a rotated key takes effect immediately. Error messages never quote the file.
 */
record CredentialsFile(Path file) implements AwsCredentialsProvider {
    private static final Pattern LINE = Pattern.compile("(?im)^\\h*(aws_\\w+)\\h*=\\h*[\"']?([!-~&&[^\"']]+)");

    @Override
    public AwsCredentials resolveCredentials() {
        Map<String, String> values = new HashMap<>();
        for (Matcher line = LINE.matcher(SecretFiles.read("the credentials file", file)); line.find(); ) {
            if (values.put(line.group(1).toLowerCase(Locale.ROOT), line.group(2)) != null) {
                throw refused("contains more than one key: keep only the one for gokafka");
            }
        }
        String id = values.get("aws_access_key_id");
        String secret = values.get("aws_secret_access_key");
        if (id == null || secret == null) {
            throw refused("must contain the lines aws_access_key_id=... and aws_secret_access_key=...");
        }
        String token = values.get("aws_session_token");
        return token == null ? AwsBasicCredentials.create(id, secret) : AwsSessionCredentials.create(id, secret, token);
    }

    private ObjectStoreException refused(String why) {
        return ObjectStoreException.refused("the credentials file " + file + " " + why);
    }
}
