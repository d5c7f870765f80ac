package io.gokafka.tck.objects;

import static io.gokafka.tck.objects.MockCall.denyIf;
import static io.gokafka.tck.objects.MockCall.refuseIf;
import static io.gokafka.tck.objects.MockCall.xml;

import java.io.IOException;
import java.time.Instant;
import java.util.Set;

/** Issues role sessions, and decides who may use the bucket. It compares key names, and does not verify signatures. */
record MockSts(Set<S3Mode> modes) {
    static final String KEY = "permanent";
    static final String TOKEN = "token-of-the-pod";
    static final String WEB_ROLE = "arn:aws:iam::111111111111:role/pod";
    static final String ROLE = "arn:aws:iam::222222222222:role/backups";
    static final String EXTERNAL_ID = "external";

    private static final String WEB_KEY = "web";
    private static final String ROLE_KEY = "assumed";

    void serve(MockCall call) throws IOException {
        String action = call.parameter("Action");
        boolean isWeb = action.equals("AssumeRoleWithWebIdentity");
        if (isWeb) {
            refuseIf(!call.parameter("WebIdentityToken").equals(TOKEN), 400, "InvalidIdentityToken");
        } else {
            denyIf(!isSignedBy(call, sourceKey())
                    || !call.parameter("ExternalId").equals(EXTERNAL_ID));
        }
        denyIf(!call.parameter("RoleArn").equals(isWeb ? WEB_ROLE : ROLE));
        String key = isWeb ? WEB_KEY : ROLE_KEY;
        Instant end = Instant.now().plusSeconds(modes.contains(S3Mode.SHORT_SESSIONS) ? 61 : 3_600);
        String session = xml(
                "Credentials",
                xml("AccessKeyId", key)
                        + xml("SecretAccessKey", "secret")
                        + xml("SessionToken", "session-" + key)
                        + xml("Expiration", end));
        call.answer(200, xml(action + "Response", xml(action + "Result", session)));
    }

    void requireAccess(MockCall call) {
        denyIf(!isSignedBy(call, modes.contains(S3Mode.ASSUMED_ROLE) ? ROLE_KEY : sourceKey()));
    }

    private String sourceKey() {
        return modes.contains(S3Mode.WEB_IDENTITY) ? WEB_KEY : KEY;
    }

    private static boolean isSignedBy(MockCall call, String key) {
        return call.header("Authorization").contains("Credential=" + key + "/")
                && call.header("x-amz-security-token").equals(key.equals(KEY) ? "" : "session-" + key);
    }
}
