package io.gokafka.api.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * How a client connects to a secured cluster: over TLS, authenticating with a password, a token or the context's certificate.
 *
 * @param tls the authorities that the client trusts, and its own certificate if it has one. A broker's certificate must match the host name
 *     being connected to
 * @param authorization supplies the {@code Authorization} header; it is called for every request, on any thread, and must not block
 */
public record ClientSecurity(SSLContext tls, Optional<Supplier<String>> authorization) {
    /** Uses TLS with this context, and no credentials other than its certificate. */
    public static ClientSecurity of(SSLContext tls) {
        return new ClientSecurity(tls, Optional.empty());
    }

    /** A copy that authenticates with a password. */
    public ClientSecurity withPassword(String user, String password) {
        String header = "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
        return new ClientSecurity(tls, Optional.of(() -> header));
    }

    /** A copy that authenticates with a token. The supplier must return a new token before the old one expires. */
    public ClientSecurity withToken(Supplier<String> token) {
        return new ClientSecurity(tls, Optional.of(() -> "Bearer " + token.get()));
    }
}
