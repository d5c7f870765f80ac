package io.gokafka.cli.secure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.error.CliException;
import io.gokafka.common.tls.KeyFile;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class SecureDirectoryTest {
    /** One test, because each certificate starts a keytool process. */
    @Test
    void certificatesAreMadeAndRevokedWhileTheAuthorityIsChanged(@TempDir Path root) throws Exception {
        SecureDirectory old = new SecureDirectory(Path.of("").toAbsolutePath().relativize(root.resolve("old")));
        SecureDirectory next = new SecureDirectory(root.resolve("next"));
        old.init(List.of(), 1);
        next.init(List.of(), 1);
        assertTrue(Files.readAllLines(old.path().resolve("kcat.conf"))
                .contains("ssl.ca.location=" + old.path().resolve("ca.pem")));
        String oldAuthority = Files.readString(old.path().resolve("ca.pem"));
        Path both = next.path().resolve("ca.pem");
        Files.writeString(both, oldAuthority + Files.readString(both));

        X509Certificate replaced = next.renew(List.of(), 1);
        first(next, "broker.pem").verify(next.certificatesIn("ca.pem").getLast().getPublicKey());
        Path properties = next.certify("ann", 1).getLast();
        assertTrue(Files.readString(properties).contains(oldAuthority.strip().replace("\n", "\\n")));
        X509Certificate overwritten = first(next, "clients/ann.pem");
        next.certify("ann", 1);

        Files.copy(
                new Revoker(old).revoke(List.of(BigInteger.TEN), Instant.now()),
                next.path().resolve("revoked.pem"));
        Revoker revoker = new Revoker(next);
        revoker.revoke(revoker.ofUser("ann"), Instant.now());
        List<X509CRL> lists = KeyFile.read(revoker.revoke(List.of(replaced.getSerialNumber()), Instant.now()), "")
                .revocationLists();
        assertEquals(
                List.of(
                        Set.of(BigInteger.TEN),
                        Set.of(
                                overwritten.getSerialNumber(),
                                first(next, "clients/ann.pem").getSerialNumber(),
                                replaced.getSerialNumber())),
                lists.stream().map(SecureDirectoryTest::serials).toList());
        lists.getLast().verify(next.authority().getCertificate().getPublicKey());

        revoker.checkNoneIsLeft("ann");
        assertEquals(replaced.getSerialNumber(), revoker.ofSerial(replaced.getSerialNumber()));
        assertEquals(BigInteger.TEN, new Revoker(old).ofSerial(BigInteger.TEN));
        assertThrows(CliException.class, () -> revoker.ofSerial(BigInteger.TEN));
        Files.copy(old.certify("bob", 1).getFirst(), next.path().resolve("clients/bob.pem"));
        String left = String.valueOf(
                assertThrows(CliException.class, () -> revoker.ofUser("bob")).getMessage());
        assertTrue(left.contains(Revoker.text(first(next, "clients/bob.pem").getSerialNumber())), left);
        next.certify("bob", 1);
        assertEquals(1, revoker.ofUser("bob").size());
        assertThrows(CliException.class, () -> revoker.checkNoneIsLeft("bob"));
        BigInteger ofOldAuthority = first(old, "clients/bob.pem").getSerialNumber();
        assertThrows(CliException.class, () -> revoker.ofSerial(ofOldAuthority));

        Revoker withOldKey = new Revoker(next, old.path().resolve("ca.key"));
        assertEquals(List.of(ofOldAuthority), withOldKey.ofUser("bob"));
        X509CRL ofOld = KeyFile.read(withOldKey.revoke(List.of(ofOldAuthority), Instant.now()), "")
                .revocationLists()
                .getLast();
        ofOld.verify(old.authority().getCertificate().getPublicKey());
        assertEquals(Set.of(BigInteger.TEN, ofOldAuthority), serials(ofOld));
        revoker.checkNoneIsLeft("bob");
        assertThrows(CliException.class, () -> withOldKey.checkNoneIsLeft("bob"));

        assertThrows(CliException.class, () -> revoker.ofUser("nobody"));
        assertThrows(CliException.class, () -> revoker.ofFile(old.path().resolve("broker.pem")));
        List<BigInteger> inUse = List.of(revoker.ofFile(next.path().resolve("broker.pem")));
        assertThrows(CliException.class, () -> revoker.revoke(inUse, Instant.now()));
    }

    private static Set<BigInteger> serials(X509CRL list) {
        return list.getRevokedCertificates().stream()
                .map(X509CRLEntry::getSerialNumber)
                .collect(Collectors.toSet());
    }

    private static X509Certificate first(SecureDirectory folder, String name) {
        return folder.certificatesIn(name).getFirst();
    }
}
