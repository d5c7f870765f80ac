package io.gokafka.schema.formats.avro;

import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.FieldPath;
import io.gokafka.schema.formats.common.Findings;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a reader's schema reads all that a writer's schema writes, by "Schema Resolution" of Avro's specification.
 *
 * <p>The verdicts are those of the library's {@code SchemaCompatibility}, which a test checks. But a default that does not
 * fit its type counts as none, because the reader fails on it, and logical types must agree. That class is not used, as its work has no
 * bound, and it does not name a field inside a union.
 */
final class AvroComparison {
    private final Findings findings;

    AvroComparison(Findings findings) {
        this.findings = findings;
    }

    void compare(Schema reader, Schema writer) {
        Schema latest = findings.either(reader, writer);
        compare(reader, writer, FieldPath.ROOT.field(isNamed(latest) ? latest.getName() : "(schema)"));
    }

    private void compare(Schema reader, Schema writer, FieldPath path) {
        findings.step(1);
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(reader, branch, path));
        } else if (reader.isUnion()) {
            union(reader, writer, path);
        } else if (isMisread(reader.getLogicalType(), writer.getLogicalType())) {
            findings.add(
                    path,
                    "LOGICAL_TYPE_MISMATCH",
                    findings.reader() + " has logical type " + meaning(reader.getLogicalType())
                            + ", which would misread values of logical type " + meaning(writer.getLogicalType())
                            + " from " + findings.writer(),
                    "keep the logical type "
                            + meaning(findings.either(writer, reader).getLogicalType())
                            + ", or add a field with a different name");
        } else if (reader.getType() == writer.getType()) {
            sameType(reader, writer, path);
        } else if (!isPromoted(reader.getType(), writer.getType())) {
            findings.add(
                    path,
                    "TYPE_MISMATCH",
                    findings.reader() + " has type " + describe(reader) + ", which cannot read type " + describe(writer)
                            + " from " + findings.writer(),
                    findings.either(
                            "keep the type " + describe(writer) + ", or use a union that includes it",
                            "keep the type " + describe(reader) + ", or add a field with a different name"));
        }
    }

    private void union(Schema reader, Schema writer, FieldPath path) {
        findings.step(reader.getTypes().size() / 8);
        List<Schema> candidates = reader.getTypes().stream()
                .filter(branch -> branch.getType() == writer.getType()
                        ? !isNamed(branch) || hasNameOf(branch, writer)
                        : isPromoted(branch.getType(), writer.getType()))
                .toList();
        if (candidates.isEmpty()) {
            findings.add(
                    path,
                    "MISSING_UNION_BRANCH",
                    findings.writer() + " can write type " + describe(writer) + ", which is missing from the union in "
                            + findings.reader(),
                    findings.either("add " + describe(writer) + " to the union", "do not add " + describe(writer)));
        } else if (candidates.stream()
                .skip(1)
                .noneMatch(other -> findings.passes(() -> compare(other, writer, path)))) {
            compare(candidates.getFirst(), writer, path);
        }
    }

    private void sameType(Schema reader, Schema writer, FieldPath path) {
        if (isNamed(reader) && !hasNameOf(reader, writer)) {
            findings.add(
                    path,
                    "NAME_MISMATCH",
                    "the type is named " + reader.getFullName() + " in " + findings.reader() + " but "
                            + writer.getFullName() + " in " + findings.writer(),
                    findings.either(
                            "keep the name, or add \"aliases\": [\"" + writer.getFullName() + "\"] to the type",
                            "keep the name " + reader.getName()));
        }
        switch (reader.getType()) {
            case ARRAY -> compare(reader.getElementType(), writer.getElementType(), path.anyItem());
            case MAP -> compare(reader.getValueType(), writer.getValueType(), path.field("*"));
            case FIXED -> size(reader, writer, path);
            case ENUM -> findings.once(new Pair(reader, writer), () -> symbols(reader, writer, path));
            case RECORD ->
                findings.once(
                        new Pair(reader, writer),
                        () -> reader.getFields().forEach(field -> field(field, writer, path.field(field.name()))));
            default -> {}
        }
    }

    private void size(Schema reader, Schema writer, FieldPath path) {
        if (reader.getFixedSize() != writer.getFixedSize()) {
            findings.add(
                    path,
                    "FIXED_SIZE_MISMATCH",
                    "the size is " + reader.getFixedSize() + " in " + findings.reader() + " but "
                            + writer.getFixedSize() + " in " + findings.writer(),
                    "keep the size " + findings.either(writer, reader).getFixedSize());
        }
    }

    private void symbols(Schema reader, Schema writer, FieldPath path) {
        findings.step(writer.getEnumSymbols().size());
        List<String> missing = writer.getEnumSymbols().stream()
                .filter(symbol -> !reader.hasEnumSymbol(symbol))
                .toList();
        if (!missing.isEmpty() && reader.getEnumDefault() == null) {
            findings.add(
                    path,
                    "MISSING_ENUM_SYMBOLS",
                    "enum " + reader.getName() + " in " + findings.reader() + " is missing " + Excerpts.list(missing)
                            + ", which " + findings.writer() + " can write",
                    findings.either(
                            "keep the symbols, or give the enum a \"default\"",
                            "give the enum a \"default\" in one version before adding symbols in the next"));
        }
    }

    private void field(Field field, Schema writer, FieldPath path) {
        findings.step(1L + field.aliases().size());
        List<Field> written = Stream.concat(Stream.of(field.name()), field.aliases().stream())
                .distinct()
                .map(writer::getField)
                .filter(Objects::nonNull)
                .toList();
        if (written.size() == 1) {
            compare(field.schema(), written.getFirst().schema(), path);
        } else if (written.size() > 1) {
            findings.add(
                    path,
                    "AMBIGUOUS_ALIAS",
                    "the field's name and aliases in " + findings.reader() + " match multiple fields in "
                            + findings.writer() + ": "
                            + Excerpts.list(written.stream().map(Field::name).toList()),
                    findings.either("remove the alias", "keep only one of these fields"));
        } else if (!field.hasDefaultValue()) {
            findings.add(
                    path,
                    "READER_FIELD_MISSING_DEFAULT_VALUE",
                    "the field has no default in " + findings.reader() + " and is missing from " + findings.writer(),
                    findings.either(
                            "give the field a \"default\", or list its previous name in \"aliases\"",
                            "keep the field, or give it a \"default\" in one version before removing it in the next"));
        } else if (!new Defaults(findings).isUsable(field)) {
            findings.add(
                    path,
                    "READER_FIELD_MISSING_DEFAULT_VALUE",
                    "the field's default in " + findings.reader() + " does not match type " + describe(field.schema())
                            + ", and the field is missing from " + findings.writer(),
                    findings.either(
                            "give the field a \"default\" that matches its type",
                            "keep the field, or fix its \"default\" in one version before removing it in the next"));
        }
    }

    /** The namespace does not matter, except in an alias. */
    private boolean hasNameOf(Schema reader, Schema writer) {
        if (reader.getName().equals(writer.getName())) {
            return true;
        }
        var aliases = reader.getAliases();
        findings.step(aliases.size());
        return aliases.contains(writer.getFullName());
    }

    /** Avro's readers convert nothing, so 19.99 would become 1.999, or milliseconds microseconds. */
    private static boolean isMisread(@Nullable LogicalType reader, @Nullable LogicalType writer) {
        return reader != null && writer != null && !meaning(reader).equals(meaning(writer));
    }

    private static String meaning(LogicalType type) {
        return type instanceof LogicalTypes.Decimal decimal
                ? "decimal with scale " + decimal.getScale()
                : type.getName();
    }

    private static boolean isPromoted(Schema.Type reader, Schema.Type writer) {
        return switch (reader) {
            case LONG -> writer == Schema.Type.INT;
            case FLOAT -> writer == Schema.Type.INT || writer == Schema.Type.LONG;
            case DOUBLE -> writer == Schema.Type.INT || writer == Schema.Type.LONG || writer == Schema.Type.FLOAT;
            case BYTES -> writer == Schema.Type.STRING;
            case STRING -> writer == Schema.Type.BYTES;
            default -> false;
        };
    }

    private static boolean isNamed(Schema type) {
        return type.getType() == Schema.Type.RECORD
                || type.getType() == Schema.Type.ENUM
                || type.getType() == Schema.Type.FIXED;
    }

    private static String describe(Schema type) {
        return isNamed(type) ? type.getType().getName() + " " + type.getFullName() : type.getName();
    }

    /** Compares by identity, as {@link Schema#equals} walks the whole type. */
    private record Pair(Schema reader, Schema writer) {
        @Override
        @SuppressWarnings("ReferenceEquality")
        public boolean equals(Object other) {
            return other instanceof Pair pair && pair.reader == reader && pair.writer == writer;
        }

        @Override
        public int hashCode() {
            return 31 * System.identityHashCode(reader) + System.identityHashCode(writer);
        }
    }
}
