package io.gokafka.api.request;

import java.util.Optional;

/**
 * The settings of one subject, or of the whole registry. A subject inherits unset settings from the registry.
 *
 * @param normalize whether registrations and lookups normalize schemas even when they do not ask for it
 */
public record SchemaSettings(
        Optional<CompatibilityLevel> compatibility, Optional<Boolean> normalize, Optional<SchemaMode> mode) {
    /** Nothing is set. */
    public static final SchemaSettings NONE = new SchemaSettings(Optional.empty(), Optional.empty(), Optional.empty());

    /** In a request, the subject that stands for the whole registry. */
    public static final String REGISTRY = "";
}
