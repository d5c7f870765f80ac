package io.gokafka.broker.security.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.config.ConfigException;
import io.gokafka.common.tls.KeyFile;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Keys and certificates as other tools write them. */
class KeyFormatsTest {
    private final OpenSsl openssl;

    KeyFormatsTest(@TempDir Path folder) {
        openssl = new OpenSsl(folder);
    }

    @BeforeEach
    void makeChain() throws Exception {
        openssl.run("""
                authority root
                issue middle root /CN=middle 30 basicConstraints=critical,CA:true
                issue own middle /CN=own 30
                """);
    }

    @Test
    void encryptedAndBinaryKeysAreRead() throws Exception {
        openssl.run("""
                P="-in own.key -passout pass:$(printf 'w\\303\\266rt')"
                openssl pkcs8 -topk8 $P -v2 des3 -out des3
                openssl pkcs8 -topk8 $P -v2 aes-192-cbc -v2prf hmacWithSHA1 -out sha1
                openssl pkcs8 -topk8 $P -outform DER -out encrypted-der
                openssl ec $P -des3 -out traditional-des3
                openssl ec $P -aes256 -out traditional-aes
                openssl pkey -in own.key -outform DER -out der
                openssl pkcs8 -topk8 -nocrypt -in own.key -outform DER -out pkcs8-der
                sed 's/$/\\r/' traditional-aes > crlf
                """);
        List<String> encrypted =
                List.of("des3", "sha1", "encrypted-der", "traditional-des3", "traditional-aes", "crlf");
        for (String name : encrypted) {
            assertEquals(own(), file("own.pem").identity(file(name, "wört")).getCertificate(), name);
            assertRefused(
                    "password is missing or incorrect", () -> file("own.pem").identity(file(name, "other")));
            assertRefused(
                    "password is missing or incorrect", () -> file("own.pem").identity(file(name)));
        }
        for (String name : List.of("der", "pkcs8-der")) {
            assertEquals(own(), file("own.pem").identity(file(name)).getCertificate(), name);
        }
    }

    @Test
    void aChainIsReadInAnyOrderAndEncoding() throws Exception {
        openssl.run("""
                authority other
                cat own.key other.pem root.pem own.pem middle.pem > mixed
                openssl crl2pkcs7 -nocrl -certfile root.pem -certfile middle.pem -certfile own.pem -out p7b
                openssl pkcs7 -in p7b -outform DER -out p7b-der
                openssl x509 -in own.pem -outform DER -out der
                openssl x509 -in own.pem -trustout -addtrust serverAuth -out trusted
                openssl pkcs12 -export -in own.pem -inkey own.key -passout pass: -out p12
                """);
        List<X509Certificate> chain = List.of(
                own(),
                file("middle.pem").certificates().getFirst(),
                file("root.pem").certificates().getFirst());
        for (String name : List.of("mixed", "p7b", "p7b-der")) {
            assertEquals(chain, List.of(file(name).identity(file("mixed")).getCertificateChain()), name);
        }
        for (String name : List.of("der", "trusted", "p12")) {
            assertEquals(own(), file(name).identity(file("p12")).getCertificate(), name);
        }
    }

    @Test
    void theCommandInAnErrorMendsTheFile() throws Exception {
        openssl.run("""
                openssl pkcs8 -topk8 -scrypt -in own.key -passout pass:word -out scrypt
                openssl pkcs12 -export -nokeys -in own.pem -passout pass:word -out trust.p12
                iconv -t UTF-16 own.pem > utf16
                base64 < own.pem > secret
                awk '{printf "%s\\\\n", $0}' own.pem > escaped
                """);
        follow(() -> file("own.pem").identity(file("scrypt", "word")), " -passin pass:word -passout pass:word");
        assertEquals(own(), file("own.pem").identity(file("new.key", "word")).getCertificate());
        follow(() -> file("trust.p12", "word").certificates(), " -passin pass:word");
        assertEquals(List.of(own()), file("ca.pem").certificates());
        for (String name : List.of("utf16", "secret", "escaped")) {
            follow(() -> file(name).certificates(), "");
            assertEquals(List.of(own()), file("new.pem").certificates());
        }
    }

    @Test
    void aWrongFileIsNamedWithWhatItHas() throws Exception {
        openssl.run("""
                openssl req -new -key own.key -subj /CN=own -out request
                openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:secp256k1 -nodes -keyout k1 -subj /CN=k1 >> k1
                head -n 4 own.pem | cat - root.pem > cut
                touch empty
                """);
        assertRefused("a CA must sign first", () -> file("request").certificates());
        assertRefused(
                "own.key contains no certificate: it contains only PRIVATE KEY",
                () -> file("own.key").certificates());
        assertRefused("own.pem contains no private key", () -> file("own.pem").identity(file("own.pem")));
        assertRefused(
                "root.key does not match any certificate", () -> file("own.pem").identity(file("root.key")));
        assertRefused("a curve other than P-256", () -> file("k1").identity(file("k1")));
        assertRefused("an END line is missing", () -> file("cut").certificates());
        assertRefused("it is empty", () -> file("empty").revocationLists());
    }

    private void follow(Executable reading, String passwords) throws Exception {
        String message =
                String.valueOf(assertThrows(ConfigException.class, reading).getMessage());
        openssl.run(message.substring(message.indexOf(" with: ") + " with: ".length()) + passwords);
    }

    private static void assertRefused(String reason, Executable reading) {
        String message =
                String.valueOf(assertThrows(ConfigException.class, reading).getMessage());
        assertTrue(message.contains(reason), message);
    }

    private X509Certificate own() {
        return file("own.pem").certificates().getFirst();
    }

    private KeyFile file(String name) {
        return file(name, "");
    }

    private KeyFile file(String name, String password) {
        return KeyFile.read(openssl.folder().resolve(name), password);
    }
}
