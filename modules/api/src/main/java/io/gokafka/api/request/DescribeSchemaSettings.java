package io.gokafka.api.request;

/**
 * Tells the settings of a subject or of the registry. The subject need not exist.
 *
 * @param subject a subject, or {@link SchemaSettings#REGISTRY}
 */
public record DescribeSchemaSettings(String subject) implements Request<DescribeSchemaSettings.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The settings that are set here, and the values in effect.
     *
     * @param own what is set for this very subject, or for the registry
     */
    public record Result(SchemaSettings own, CompatibilityLevel compatibility, boolean normalize, SchemaMode mode)
            implements Response {}
}
