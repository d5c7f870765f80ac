package io.gokafka.api.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.config.ConfigException;
import io.gokafka.api.tls.KeyFile;
import io.gokafka.api.tls.TlsContexts;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How a client connects to a secured cluster: by TLS, and with a password, a token, or the certificate of its context.
 *
 * @param tls whom the client trusts, and its own certificate if it has one.
 *     A broker's certificate must name the host that is connected to
 * @param authorization gives the value of the {@code Authorization} header; called for each call, by any thread, and must not block
 */
public record ClientSecurity(SSLContext tls, Optional<Supplier<String>> authorization) {
    /** TLS with this context, and no login besides its certificate. */
    public static ClientSecurity of(SSLContext tls) {
        return new ClientSecurity(tls, Optional.empty());
    }

    /**
     * TLS that trusts the authorities in a PEM file.
     *
     * @throws ConfigException when the file cannot be used
     */
    public static ClientSecurity trusting(Path authorities) {
        return of(TlsContexts.of(
                Optional.empty(),
                TlsContexts.trust(KeyFile.read(authorities, "").certificates())));
    }

    /** With a login by password. */
    public ClientSecurity withPassword(String user, String password) {
        String header = "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return new ClientSecurity(tls, Optional.of(() -> header));
    }

    /** With a login by token. The supplier gives a new one before the old one expires. */
    public ClientSecurity withToken(Supplier<String> token) {
        return new ClientSecurity(tls, Optional.of(() -> "Bearer " + token.get()));
    }
}
