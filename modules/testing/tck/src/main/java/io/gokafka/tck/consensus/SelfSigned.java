package io.gokafka.tck.consensus;

import io.gokafka.api.access.AddressLimit;
import io.gokafka.api.access.Quotas;
import io.gokafka.api.access.Rights;
import io.gokafka.api.access.Security;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.common.tls.GuardedTls;
import io.gokafka.common.tls.TlsContexts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** Security for brokers that share one self-signed certificate. */
final class SelfSigned {
    private static final String PASSWORD = "secret";
    private static final SSLContext CONTEXT = create();

    private SelfSigned() {}

    static Security security(SecurityMode mode) {
        return new Security(
                mode,
                Optional.of(new GuardedTls(CONTEXT, CONTEXT)),
                Optional.empty(),
                Rights.ALL,
                Quotas.NONE,
                AddressLimit.NONE);
    }

    private static SSLContext create() {
        try {
            Path folder = Files.createTempDirectory("tck-certificate");
            Path file = folder.resolve("broker.p12");
            try {
                KeyStore.PrivateKeyEntry own = generate(file);
                return TlsContexts.of(
                        Optional.of(own), TlsContexts.trust(List.of((X509Certificate) own.getCertificate())));
            } finally {
                Files.deleteIfExists(file);
                Files.delete(folder);
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("the JDK's keytool has made no certificate", e);
        }
    }

    /** The JDK has no API for generating a certificate. */
    private static KeyStore.PrivateKeyEntry generate(Path file) throws IOException, GeneralSecurityException {
        List<String> command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/keytool"));
        command.addAll(List.of("-genkeypair -alias own -keyalg EC -dname CN=broker -ext san=ip:127.0.0.1".split(" ")));
        command.addAll(List.of("-storepass", PASSWORD, "-keystore", file.toString()));
        int exit = Await.result(new ProcessBuilder(command).start().onExit()).exitValue();
        if (exit != 0) {
            throw new IOException(command + " ended with exit code " + exit);
        }
        char[] password = PASSWORD.toCharArray();
        return (KeyStore.PrivateKeyEntry) KeyStore.getInstance(file.toFile(), password)
                .getEntry("own", new KeyStore.PasswordProtection(password));
    }
}
