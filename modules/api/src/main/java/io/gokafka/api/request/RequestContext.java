package io.gokafka.api.request;

import io.gokafka.api.security.Session;

/**
 * Who asks.
 *
 * @param clientId what the client calls itself, for people; may be empty
 * @param remote the client's address as {@code host:port}, which rules for hosts are checked against; any text where there is none
 * @param proof what a broker presents that asks another one
 * @param session who the client has proved to be; set by the server's end of a transport, and never sent
 */
public record RequestContext(String clientId, String remote, BrokerProof proof, Session session) {
    /** Requests that a process makes of itself. */
    public static final RequestContext LOCAL = new RequestContext("", "local");

    /** A client or broker that has not logged in. */
    public RequestContext(String clientId, String remote, BrokerProof proof) {
        this(clientId, remote, proof, Session.ANONYMOUS);
    }

    /** A client, or a broker that has no proof. */
    public RequestContext(String clientId, String remote) {
        this(clientId, remote, BrokerProof.NONE);
    }

    /** What somebody says of himself, from an address that the transport knows better. */
    public RequestContext(RequestContext sender, String remote) {
        this(sender.clientId, remote, sender.proof);
    }

    /** The same client after a login. */
    public RequestContext with(Session loggedIn) {
        return new RequestContext(clientId, remote, proof, loggedIn);
    }
}
