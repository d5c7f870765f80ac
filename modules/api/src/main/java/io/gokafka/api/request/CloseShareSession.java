package io.gokafka.api.request;

/**
 * Says that the connection of a share session has closed. The broker releases the records that the member holds, and each counts as delivered.
 * A queue that is ordered by key keeps the locks until they end, because the member may still work.
 * Does nothing unless the session was opened from the same {@link RequestContext#remote}.
 *
 * @param group the share group
 * @param member the member's id
 */
public record CloseShareSession(String group, String member) implements Request<CloseShareSession.Result> {
    /** The broker of the session. */
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The connection has no such session any more. */
    public record Result() implements Response {}
}
