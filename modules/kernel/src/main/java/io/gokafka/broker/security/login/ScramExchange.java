package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The server side of SCRAM (RFC 5802), without channel binding, which no Kafka client supports. */
final class ScramExchange implements SaslExchange {
    private static final Pattern FIRST = Pattern.compile(
            "(?<header>[ny],(?:a=(?<as>[^,]+))?,)(?<bare>n=(?<user>[^,]+),r=(?<nonce>[!-+\\--~]+)(?:,.*)?)");
    private static final Pattern FINAL =
            Pattern.compile("(?<bare>c=(?<binding>[^,]+),r=(?<nonce>[^,]+)(?:,.*)?),p=(?<proof>[A-Za-z0-9+/=]{1,88})");

    /**
     * The state after the first round. {@code credentials} are all of the user's credentials at that time, and {@code transcript} is the
     * start of the RFC's {@code AuthMessage}.
     */
    private record Challenge(
            String user,
            List<ScramCredential> credentials,
            ScramCredential credential,
            String header,
            String clientNonce,
            String transcript) {}

    private final ScramMechanism mechanism;
    private final Users users;
    private final Attempt attempt;
    private final String serverNonce;
    private @Nullable Challenge challenge;
    private @Nullable Session session;

    ScramExchange(ScramMechanism mechanism, Users users, Attempt attempt, String serverNonce) {
        this.mechanism = mechanism;
        this.users = users;
        this.attempt = attempt;
        this.serverNonce = serverNonce;
    }

    @Override
    public byte[] respond(byte[] message) throws InterruptedException {
        String text = new String(message, UTF_8);
        return (challenge == null ? challenge(text) : verify(text, challenge)).getBytes(UTF_8);
    }

    private String challenge(String message) {
        Matcher first = FIRST.matcher(message);
        if (!first.matches() || (first.group("as") != null && !first.group("as").equals(first.group("user")))) {
            throw attempt.malformed();
        }
        String user = first.group("user").replace("=2C", ",").replace("=3D", "=");
        List<ScramCredential> credentials = users.credentials(user); // first, so that no change goes unnoticed
        ScramCredential credential = users.toCheck(user, mechanism);
        String answer = "r=" + first.group("nonce") + serverNonce + ",s=" + base64(credential.salt()) + ",i="
                + credential.iterations();
        challenge = new Challenge(
                user,
                credentials,
                credential,
                first.group("header"),
                first.group("nonce"),
                first.group("bare") + "," + answer);
        return answer;
    }

    private String verify(String message, Challenge sent) throws InterruptedException {
        Matcher last = FINAL.matcher(message);
        if (!last.matches()
                || !last.group("binding").equals(base64(sent.header().getBytes(UTF_8)))
                || !isNonce(last.group("nonce"), sent)) {
            throw attempt.malformed();
        }
        String transcript = sent.transcript() + "," + last.group("bare");
        byte[] proof = proof(last.group("proof"));
        session = attempt.byPassword(sent.user(), () -> {
            users.checkUnchanged(sent.user(), sent.credentials());
            if (!proves(proof, sent.credential(), transcript)) {
                throw users.wrong(sent.user());
            }
            return users.login(sent.user(), sent.credential());
        });
        return "v=" + base64(mechanism.hmac(sent.credential().serverKey(), transcript));
    }

    /** Older versions of librdkafka prepend their own nonce a second time. The proof covers the server's nonce either way. */
    private boolean isNonce(String nonce, Challenge sent) {
        String whole = sent.clientNonce() + serverNonce;
        return nonce.equals(whole) || nonce.equals(sent.clientNonce() + whole);
    }

    private byte[] proof(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException _) {
            throw attempt.malformed();
        }
    }

    private boolean proves(byte[] proof, ScramCredential credential, String transcript) {
        byte[] clientKey = mechanism.hmac(credential.storedKey(), transcript);
        if (proof.length != clientKey.length) {
            return false;
        }
        for (int i = 0; i < clientKey.length; i++) {
            clientKey[i] ^= proof[i];
        }
        return MessageDigest.isEqual(mechanism.hash(clientKey), credential.storedKey());
    }

    private static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    @Override
    public Optional<Session> session() {
        return Optional.ofNullable(session);
    }
}
