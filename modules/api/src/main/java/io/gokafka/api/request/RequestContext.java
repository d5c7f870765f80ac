package io.gokafka.api.request;

import io.gokafka.api.security.Session;

/**
 * Identifies the sender of a request.
 *
 * @param clientId the client's self-reported name; may be empty
 * @param remote the client's address as {@code host:port}, against which host ACLs are checked; arbitrary text if it has no address
 * @param proof the proof that a broker presents in inter-broker requests
 * @param session the authenticated identity, which the transport's server side sets; it is never sent
 */
public record RequestContext(String clientId, String remote, BrokerProof proof, Session session) {
    /** The context of requests that a process makes to itself. */
    public static final RequestContext LOCAL = new RequestContext("", "local");

    /** A client or broker that has not logged in. */
    public RequestContext(String clientId, String remote, BrokerProof proof) {
        this(clientId, remote, proof, Session.ANONYMOUS);
    }

    /** A client, or a broker that has no proof. */
    public RequestContext(String clientId, String remote) {
        this(clientId, remote, BrokerProof.NONE);
    }

    /** The sender's own context, with the address that the transport observed. */
    public RequestContext(RequestContext sender, String remote) {
        this(sender.clientId, remote, sender.proof);
    }

    /** A copy with the session from a login. */
    public RequestContext with(Session loggedIn) {
        return new RequestContext(clientId, remote, proof, loggedIn);
    }
}
