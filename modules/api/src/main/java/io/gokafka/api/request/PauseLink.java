package io.gokafka.api.request;

/** Stops all reading from a link's source until {@link ResumeLink}. The mirror topics stay readable. Fails with {@code UNKNOWN_LINK}. */
public record PauseLink(String name) implements Request<PauseLink.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /** The change has been committed. */
    public record Result() implements Response {}
}
