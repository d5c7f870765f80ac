package io.gokafka.api.request;

/**
 * Returns the settings of a subject or of the registry. The subject need not exist.
 *
 * @param subject a subject, or {@link SchemaSettings#REGISTRY}
 */
public record DescribeSchemaSettings(String subject) implements Request<DescribeSchemaSettings.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The explicit settings and the effective values.
     *
     * @param own what is set on this subject itself, or on the registry
     */
    public record Result(SchemaSettings own, CompatibilityLevel compatibility, boolean normalize, SchemaMode mode)
            implements Response {}
}
