package io.gokafka.client;

import io.gokafka.api.request.AlterSchemaConfig;
import io.gokafka.api.request.AlterSchemaMode;
import io.gokafka.api.request.CheckSchema;
import io.gokafka.api.request.CompatibilityLevel;
import io.gokafka.api.request.DeleteSchemaVersion;
import io.gokafka.api.request.DeleteSubject;
import io.gokafka.api.request.DescribeSchema;
import io.gokafka.api.request.DescribeSchemaSettings;
import io.gokafka.api.request.DescribeSchemaVersion;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.FindSchemaVersion;
import io.gokafka.api.request.ListSchemaVersions;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.ListSubjects;
import io.gokafka.api.request.RegisterSchema;
import io.gokafka.api.request.SchemaDefinition;
import io.gokafka.api.request.SchemaMode;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.api.request.SchemaVersion;
import io.gokafka.api.schema.SchemaFormats;
import io.gokafka.api.schema.SchemaKey;
import io.gokafka.client.cluster.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The cluster's schema registry. The calls use the client's connections, so the brokers need no {@code registry-addr}. Every method blocks,
 * and fails with {@link io.gokafka.api.request.RequestException} or {@link OperationTimeoutException}. The request that a method links to
 * lists its error codes. A change is durable on a majority of the registry's replicas when its method returns.
 *
 * <p><b>Threading.</b> Thread-safe.
 *
 * {@snippet :
 * void register(GokafkaClient client) {
 *     SchemaDefinition schema = new SchemaDefinition(SchemaDefinition.AVRO, "\"string\"");
 *     int id = client.schemas().register("greetings-value", schema).id();
 *     System.out.println(client.schemas().describe(id).schema().text());
 * }
 * }
 */
public final class Schemas {
    private final Caller caller;

    Schemas(Caller caller) {
        this.caller = caller;
    }

    /** Registers a schema under a subject, unless it is already registered there, and returns its version. */
    public SchemaVersion register(String subject, SchemaDefinition schema) {
        return register(new RegisterSchema(subject, schema)).version();
    }

    /** Registers a schema with normalization or an explicit ID, version and GUID; see {@link RegisterSchema}. */
    public RegisterSchema.Result register(RegisterSchema request) {
        return caller.ask(request);
    }

    /** Whether the subject's compatibility level allows a schema as the next version. Changes nothing. */
    public CheckSchema.Result check(String subject, SchemaDefinition schema) {
        return check(new CheckSchema(subject, schema, 0, false));
    }

    /** Checks a schema, optionally against a single version; see {@link CheckSchema}. */
    public CheckSchema.Result check(CheckSchema request) {
        return caller.ask(request);
    }

    /** The version of a subject that matches a schema; see {@link FindSchemaVersion}. */
    public FindSchemaVersion.Result find(FindSchemaVersion request) {
        return caller.ask(request);
    }

    /** The schema with this ID, without its versions; see {@link DescribeSchema}. */
    public DescribeSchema.Result describe(int id) {
        return caller.ask(new DescribeSchema(id));
    }

    /** The schema with this ID or GUID, without its versions; see {@link DescribeSchema}. */
    public DescribeSchema.Result describe(SchemaKey key) {
        return caller.ask(new DescribeSchema(key, DescribeSchema.Detail.SCHEMA));
    }

    /** The schema with this ID, and all versions that have it. */
    public DescribeSchema.Result describeWithVersions(int id) {
        return caller.ask(new DescribeSchema(id, DescribeSchema.Detail.CONFIRMED_VERSIONS));
    }

    /** The latest version of a subject that is not deleted. */
    public DescribeSchemaVersion.Result latest(String subject) {
        return describe(subject, SchemaVersion.LATEST, false);
    }

    /** One version of a subject; see {@link DescribeSchemaVersion}. */
    public DescribeSchemaVersion.Result describe(String subject, int version, boolean includeDeleted) {
        return caller.ask(new DescribeSchemaVersion(subject, version, includeDeleted));
    }

    /** The subjects whose names begin with a prefix, sorted by name. The operation timeout applies to each page of {@link ListSubjects}. */
    public List<ListSubjects.Subject> subjects(String prefix, boolean includeDeleted) {
        List<ListSubjects.Subject> all = new ArrayList<>();
        Optional<String> after = Optional.of("");
        while (after.isPresent()) {
            ListSubjects.Result page = caller.ask(new ListSubjects(prefix, includeDeleted, after.get()));
            all.addAll(page.subjects());
            after = page.next();
        }
        return all;
    }

    /** The versions of a subject in ascending order; see {@link ListSchemaVersions}. */
    public List<SchemaVersion> versions(String subject, boolean includeDeleted) {
        return caller.ask(new ListSchemaVersions(subject, includeDeleted)).versions();
    }

    /** All versions, with their texts, of the subjects whose names begin with a prefix. The operation timeout applies to each page. */
    public List<ListSchemas.Entry> all(String prefix, boolean includeDeleted) {
        List<ListSchemas.Entry> all = new ArrayList<>();
        Optional<ListSchemas.Position> after = Optional.empty();
        do {
            ListSchemas.Result page = caller.ask(new ListSchemas(prefix, includeDeleted, false, after));
            all.addAll(page.entries());
            after = page.next();
        } while (after.isPresent());
        return all;
    }

    /** Deletes all versions of a subject; see {@link DeleteSubject}. */
    public void deleteSubject(String subject, boolean permanent) {
        ErrorCode isDone = permanent ? ErrorCode.UNKNOWN_SUBJECT : ErrorCode.SUBJECT_SOFT_DELETED;
        caller.ask(
                new DeleteSubject(subject, permanent),
                failure -> Optional.of(new DeleteSubject.Result(List.of())).filter(_ -> failure.code() == isDone));
    }

    /**
     * Deletes one version; see {@link DeleteSchemaVersion}.
     *
     * @param version 1 or more. {@link SchemaVersion#LATEST} causes an {@link IllegalArgumentException}, because a retry would delete a
     *     second version
     */
    public void deleteVersion(String subject, int version, boolean permanent) {
        if (version < 1) {
            throw new IllegalArgumentException("the version to delete must be at least 1, not " + version);
        }
        List<ErrorCode> isDone = permanent
                ? List.of(ErrorCode.UNKNOWN_SCHEMA_VERSION, ErrorCode.UNKNOWN_SUBJECT)
                : List.of(ErrorCode.SCHEMA_VERSION_SOFT_DELETED, ErrorCode.SUBJECT_SOFT_DELETED);
        caller.ask(
                new DeleteSchemaVersion(subject, version, permanent),
                failure -> Optional.of(new DeleteSchemaVersion.Result(version))
                        .filter(_ -> isDone.contains(failure.code())));
    }

    /** The settings of a subject, or of {@link SchemaSettings#REGISTRY}. */
    public DescribeSchemaSettings.Result settings(String subject) {
        return caller.ask(new DescribeSchemaSettings(subject));
    }

    /** Sets the compatibility level of a subject, or of {@link SchemaSettings#REGISTRY}. */
    public void setCompatibility(String subject, CompatibilityLevel level) {
        alter(new AlterSchemaConfig(subject, Optional.of(level), Optional.empty(), false));
    }

    /** Sets or removes the compatibility level and normalization setting; see {@link AlterSchemaConfig}. */
    public void alter(AlterSchemaConfig change) {
        caller.ask(change);
    }

    /** Sets the mode of a subject or of {@link SchemaSettings#REGISTRY}; an empty mode removes the setting. See {@link AlterSchemaMode}. */
    public void setMode(String subject, Optional<SchemaMode> mode, boolean force) {
        caller.ask(new AlterSchemaMode(subject, mode, force));
    }

    /**
     * Creates a converter between JSON and record bytes. Reuse it, because it caches schemas.
     *
     * @param formats {@link SchemaFormats#onClassPath} in an application that has {@code gokafka-schema-formats}
     */
    public SchemaCodec codec(SchemaFormats formats) {
        return new SchemaCodec(this, formats);
    }
}
