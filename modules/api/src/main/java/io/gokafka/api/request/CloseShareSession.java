package io.gokafka.api.request;

/**
 * Reports that a share session's connection has closed. The broker releases the member's records, each of which counts as delivered. A
 * key-ordered queue keeps the locks until they expire, because the member may still be processing them. Has no effect unless the session
 * was opened from the same {@link RequestContext#remote}.
 *
 * @param group the share group
 * @param member the member's ID
 */
public record CloseShareSession(String group, String member) implements Request<CloseShareSession.Result> {
    /** The broker that holds the session. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The connection has no such session now. */
    public record Result() implements Response {}
}
