package io.gokafka.broker.feature.schema;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ListSchemas;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.SchemaSettings;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;

/** One step of an import, executed by the registry's leader. Every step is idempotent. */
sealed interface RegistryChange {
    /** Adds a version with its ID or, as a dry run, only checks that it could be added. */
    record Add(ListSchemas.Entry entry, boolean isTrial) implements RegistryChange {}

    /** Deletes an imported version. */
    record Delete(ListSchemas.Entry entry, boolean permanent) implements RegistryChange {}

    /** Sets a subject's settings. */
    record Configure(String subject, SchemaSettings settings) implements RegistryChange {}

    /** Makes new schemas get IDs above this one. */
    record SkipIds(int lastId) implements RegistryChange {}

    default byte[] toBytes() {
        ByteWriter out = new ByteWriter();
        return (switch (this) {
                    case Add(ListSchemas.Entry entry, boolean isTrial) ->
                        RegistryCodec.write(out.text("add"), entry).number(isTrial ? 1 : 0);
                    case Delete(ListSchemas.Entry entry, boolean permanent) ->
                        RegistryCodec.write(out.text("delete"), entry).number(permanent ? 1 : 0);
                    case Configure(String subject, SchemaSettings settings) ->
                        RegistryCodec.write(out.text("configure").text(subject), settings);
                    case SkipIds(int lastId) -> out.text("skip").number(lastId);
                })
                .toBytes();
    }

    static RegistryChange of(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        return switch (in.text()) {
            case "add" -> new Add(RegistryCodec.readEntry(in), in.integer() == 1);
            case "delete" -> new Delete(RegistryCodec.readEntry(in), in.integer() == 1);
            case "configure" -> new Configure(in.text(), RegistryCodec.readSettings(in));
            case "skip" -> new SkipIds(in.integer());
            default -> throw new RequestException(ErrorCode.INVALID_REQUEST, "unknown schema registry operation");
        };
    }
}
