package io.gokafka.broker.security.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Logins;
import io.gokafka.api.access.SaslExchange;
import io.gokafka.api.config.ConfigException;
import io.gokafka.api.config.Settings;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.security.ScramCredential;
import io.gokafka.api.security.ScramMechanism;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.security.audit.Audit;
import io.gokafka.fuzz.Fuzz;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a stranger sends to log in. The SCRAM messages are those of RFC 7677, section 3. */
@Tag("long")
class LoginFuzzTest {
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String FIRST = "n,,n=user,r=rOprNGfwEbeRWgbNEkqO";
    private static final String FINAL =
            "c=biws,r=rOprNGfwEbeRWgbNEkqO" + SERVER_NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
    private static final ScramMechanism SHA = ScramMechanism.SHA_256;
    private static final byte[] SALT = Base64.getDecoder().decode("W22ZaJ0SNY7soEsUEjb6gQ==");
    private static final ScramCredential CREDENTIAL =
            ScramCredential.ofSalted(SHA, 4096, SALT, SHA.salted("pencil", SALT, 4096));

    private final Users users = new Users(Map.of("user", List.of(CREDENTIAL)), () -> ClusterImage.EMPTY);
    private final Audit audit = new Audit(Optional.empty(), InstantSource.fixed(Instant.EPOCH));

    @TempDir
    Path folder;

    private static final Logger AUDIT_LOG = Logger.getLogger(Audit.class.getPackageName());

    @BeforeAll
    static void silenceTheRefusals() {
        AUDIT_LOG.setLevel(Level.OFF);
    }

    /** One step of a login. */
    private interface Step {
        void take() throws InterruptedException;
    }

    @Test
    void scram() throws Exception {
        Fuzz.of("scram-first", bytes -> scramExchange().respond(bytes))
                .asText()
                .refusesWith(RequestException.class)
                .samples(FIRST, "y,a=a=2Cb,n=a=2Cb,r=x,tokenauth=false")
                .words(",r=", "=2C", ",m=")
                .run();
        Fuzz.of("scram-final", bytes -> {
                    SaslExchange exchange = scramExchange();
                    exchange.respond(FIRST.getBytes(UTF_8));
                    Optional<Boolean> result = wellFormed(() -> exchange.respond(bytes));
                    // The last character of the proof has two bits that Base64 ignores, and the padding may be left
                    // out.
                    String proven = FINAL.substring(0, FINAL.length() - 2);
                    assertTrue(
                            exchange.session().isEmpty() || new String(bytes, UTF_8).startsWith(proven),
                            "a changed message logs in");
                    return result;
                })
                .asText()
                .samples(FINAL, FINAL.replace(",p=", ",x=extension,p="))
                .words(",p=", ",r=")
                .run();
    }

    private SaslExchange scramExchange() {
        return new ScramExchange(SHA, users, new Attempt("SCRAM", "h:1", withoutPauses(), audit), SERVER_NONCE);
    }

    /** Few inputs, as each well-formed one has its password hashed. */
    @Test
    void passwords() throws Exception {
        Fuzz.of(
                        "sasl-plain",
                        bytes -> wellFormed(() -> logins().sasl("PLAIN", "h:1").respond(bytes)))
                .asText()
                .samples("\0user\0pencil", "user\0user\0pencil")
                .inputs(100)
                .run();
        Fuzz.ofText("authorization", header -> wellFormed(() -> logins().byHeader(header, "h:1")))
                .samples("Basic dXNlcjpwZW5jaWw=", "bearer  a.b.c")
                .inputs(100)
                .run();
    }

    /** Each look at its clock finds an hour gone, so the pause of a refusal is over at once. */
    private static Slowdown withoutPauses() {
        AtomicLong nanos = new AtomicLong();
        return new Slowdown(() -> nanos.addAndGet(Duration.ofHours(1).toNanos()));
    }

    private Logins logins() {
        return new BrokerLogins(
                Settings.defaults(),
                users,
                _ -> Optional.empty(),
                () -> true,
                audit,
                InstantSource.fixed(Instant.EPOCH),
                withoutPauses());
    }

    /** Whether the login has succeeded; empty when the message is malformed. */
    private static Optional<Boolean> wellFormed(Step step) throws InterruptedException {
        try {
            step.take();
            return Optional.of(true);
        } catch (RequestException e) {
            assertEquals(ErrorCode.UNAUTHENTICATED, e.code());
            return String.valueOf(e.getMessage()).contains("failed: malformed ")
                    ? Optional.empty()
                    : Optional.of(false);
        }
    }

    @Test
    void bearer() throws Exception {
        Fuzz.ofText("sasl-oauthbearer", BearerMessage::parse)
                .samples("n,,\1auth=Bearer a.b.c\1\1", "y,a=a=2Cb,\1host=h\1auth=bearer a.b.c\1x=y\1\1")
                .words("\1auth=Bearer ")
                .run();
    }

    @Test
    void initialUsers() throws Exception {
        Fuzz.of("initial-users", bytes -> Users.read(Files.write(folder.resolve("users"), bytes)))
                .asText()
                .refusesWith(ConfigException.class)
                .samples("# users\nann lee " + CREDENTIAL.encoded() + "\n")
                .inputs(500)
                .run();
    }
}
