package io.gokafka.api.request;

/** Which changes the registry or a subject accepts. The names are stored, so they never change. */
public enum SchemaMode {
    /** The registry checks new schemas, and chooses their ids and versions. The default. */
    READWRITE,
    /** Schemas and compatibility levels cannot be changed. */
    READONLY,
    /** As {@link #READONLY}. As the mode of the registry, it also overrides the modes of subjects. */
    READONLY_OVERRIDE,
    /** Registrations bring their ids and versions, and compatibility is not checked. */
    IMPORT
}
