package io.gokafka.api.request;

/** Which changes the registry or a subject accepts. The names are stored, so they never change. */
public enum SchemaMode {
    /** The registry checks new schemas, and chooses their IDs and versions. The default. */
    READWRITE,
    /** Schemas and compatibility levels cannot be changed. */
    READONLY,
    /** Like {@link #READONLY}, but when set on the registry it also overrides the subjects' modes. */
    READONLY_OVERRIDE,
    /** Registrations supply their own IDs and versions, and compatibility is not checked. */
    IMPORT
}
