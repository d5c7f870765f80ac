package io.gokafka.schema.formats.protobuf;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.schema.formats.common.Excerpts;
import io.gokafka.schema.formats.common.Parsing;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A file whose type names and options are not resolved yet.
 *
 * @param places the token of each definition by its full name, and of each import by {@link #importKey}; empty for a serialized file
 * @param isDeclared whether a message is written out, unlike the entry of a field with {@code map<>}
 */
record ParsedFile(FileDescriptorProto proto, Map<String, Tokens.Token> places, Predicate<Descriptor> isDeclared) {
    /** A file that came as a descriptor. Its names are checked here, as the parser checks those of a text. */
    static ParsedFile of(FileDescriptorProto proto) {
        int prefix = checkedLength(0, proto.getPackage());
        proto.getMessageTypeList().forEach(message -> checkNames(prefix, message));
        proto.getEnumTypeList().forEach(type -> checkedLength(prefix, type.getName()));
        proto.getServiceList().forEach(service -> checkedLength(prefix, service.getName()));
        return new ParsedFile(proto, Map.of(), _ -> true);
    }

    private static void checkNames(int prefix, DescriptorProto message) {
        int length = checkedLength(prefix, message.getName());
        message.getNestedTypeList().forEach(nested -> checkNames(length, nested));
        message.getEnumTypeList().forEach(type -> checkedLength(length, type.getName()));
    }

    private static int checkedLength(int prefix, String name) {
        if (prefix + name.length() > Parsing.MAX_NAME_LENGTH) {
            throw new SchemaException.LimitExceeded("the full name of '" + Excerpts.clip(name) + "' is longer than "
                    + Parsing.MAX_NAME_LENGTH + " characters");
        }
        return prefix + name.length() + 1;
    }

    static String importKey(String path) {
        return "import " + path;
    }

    /** The refusal of the schema at a definition. */
    SchemaException invalid(String key, String problem) {
        Tokens.Token place = places.get(key);
        return place == null ? new SchemaException.InvalidSchema(problem) : place.invalid(problem);
    }
}
