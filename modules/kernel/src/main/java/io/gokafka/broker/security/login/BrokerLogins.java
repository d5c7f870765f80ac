package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.access.Logins;
import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.api.security.Session;
import io.gokafka.broker.config.SecurityKeys;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.broker.security.audit.AuditEvent;
import io.gokafka.broker.security.tls.PeerCertificate;
import io.gokafka.broker.text.Hosts;
import io.gokafka.broker.text.Printable;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import javax.net.ssl.SSLSession;

/** The broker's {@link Logins}. Parses the credentials that a client sends, and dispatches them to the matching check. */
public final class BrokerLogins implements Logins {
    private static final String PLAIN = "PLAIN";
    private static final String OAUTH = "OAUTHBEARER";

    private final SecureRandom random = new SecureRandom();
    private final Slowdown slowdown;
    private final Users users;
    private final Optional<Tokens> tokens;
    private final List<String> mechanisms;
    private final CertificateLogins certificates;
    private final Function<SSLSession, Optional<PeerCertificate>> peers;
    private final BooleanSupplier hasMetadata;
    private final Audit audit;

    /**
     * Creates an instance. Throws {@link ConfigException} if the settings are unusable.
     *
     * @param peers returns the certificate that the client presented in a handshake
     * @param hasMetadata whether the broker has current metadata, and therefore knows the users
     */
    public BrokerLogins(
            Settings settings,
            Users users,
            Function<SSLSession, Optional<PeerCertificate>> peers,
            BooleanSupplier hasMetadata,
            Audit audit,
            InstantSource clock) {
        this(settings, users, peers, hasMetadata, audit, clock, new Slowdown(System::nanoTime));
    }

    BrokerLogins(
            Settings settings,
            Users users,
            Function<SSLSession, Optional<PeerCertificate>> peers,
            BooleanSupplier hasMetadata,
            Audit audit,
            InstantSource clock,
            Slowdown slowdown) {
        this.slowdown = slowdown;
        this.users = users;
        this.peers = peers;
        this.hasMetadata = hasMetadata;
        this.audit = audit;
        boolean hasTokens = !settings.get(SecurityKeys.JWKS).isEmpty();
        tokens = hasTokens ? Optional.of(new Tokens(settings, users, clock)) : Optional.empty();
        mechanisms = settings.get(SecurityKeys.MECHANISMS).stream()
                .filter(name -> hasTokens || !name.equals(OAUTH))
                .toList();
        certificates = new CertificateLogins(settings, users);
    }

    @Override
    public List<String> mechanisms(boolean encrypted) {
        return mechanisms.stream()
                .filter(name -> encrypted || ScramMechanism.named(name).isPresent())
                .toList();
    }

    @Override
    public SaslExchange sasl(String mechanism, String remote) {
        checkOpen();
        Attempt attempt = new Attempt(mechanism, remote, slowdown, audit);
        return switch (mechanism) {
            case PLAIN -> new OneStepExchange(message -> plain(message, attempt));
            case OAUTH -> new OneStepExchange(message -> bearer(message, attempt));
            default -> new ScramExchange(ScramMechanism.named(mechanism).orElseThrow(), users, attempt, nonce());
        };
    }

    /** Whether tokens have been used to authenticate, but none had the claim named by {@code oauth-groups-claim}. */
    public boolean isGroupsClaimNeverSent() {
        return tokens.filter(each -> each.groups().isNeverSent()).isPresent();
    }

    private String nonce() {
        byte[] bytes = new byte[20];
        random.nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    /** RFC 4616: the authzid, the username and the password. */
    private Session plain(String message, Attempt attempt) throws InterruptedException {
        String[] parts = message.split("\0", -1);
        if (parts.length != 3 || !(parts[0].isEmpty() || parts[0].equals(parts[1]))) {
            throw attempt.malformed();
        }
        return password(parts[1], parts[2], attempt);
    }

    private Session bearer(String text, Attempt attempt) {
        BearerMessage message = BearerMessage.parse(text).orElseThrow(attempt::malformed);
        return attempt.byProof(() -> {
            Session session = token(message.token(), attempt.remote());
            if (!message.actAs().isEmpty() && !message.actAs().equals(session.user())) {
                throw new Refusal("the authzid '" + Printable.text(message.actAs())
                        + "' does not match the token's user; omit the authzid");
            }
            return session;
        });
    }

    @Override
    public Session byHeader(String authorization, String remote) throws InterruptedException {
        checkOpen();
        String[] words = authorization.strip().split(" +", 2);
        if (words.length == 2 && words[0].equalsIgnoreCase("Bearer")) {
            return new Attempt("Bearer", remote, slowdown, audit).byProof(() -> token(words[1], remote));
        }
        Attempt attempt = new Attempt("Basic", remote, slowdown, audit);
        String pair = words.length == 2 && words[0].equalsIgnoreCase("Basic") ? decoded(words[1]) : "";
        int colon = pair.indexOf(':');
        if (colon < 0) {
            throw attempt.malformed();
        }
        return password(pair.substring(0, colon), pair.substring(colon + 1), attempt);
    }

    private static String decoded(String base64) {
        try {
            return new String(Base64.getDecoder().decode(base64), UTF_8);
        } catch (IllegalArgumentException _) {
            return "";
        }
    }

    private Session password(String user, String password, Attempt attempt) throws InterruptedException {
        return attempt.byPassword(user, () -> users.login(user, password, Hosts.of(attempt.remote())));
    }

    private Session token(String token, String remote) {
        return tokens.orElseThrow(() -> new Refusal("this broker does not accept tokens: oauth-jwks is not set"))
                .check(token, Hosts.of(remote));
    }

    @Override
    public Optional<Session> byCertificate(SSLSession tls, String remote) {
        return peers.apply(tls)
                .map(peer ->
                        new Attempt("certificate", remote, slowdown, audit).byProof(() -> certificates.session(peer)));
    }

    @Override
    public void logRejection(String remote, String why) {
        audit.refused(new AuditEvent(false, "", Hosts.of(remote), "", "Connection", Optional.empty(), why));
    }

    /** Clients treat "wrong password" as permanent, so a broker that may not know a user yet must not report it. */
    private void checkOpen() {
        if (!hasMetadata.getAsBoolean()) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "the broker is starting up or shutting down; try again");
        }
    }
}
