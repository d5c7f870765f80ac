package io.gokafka.transport.kafka.server;

import io.gokafka.common.port.PortLimits;
import io.gokafka.transport.kafka.api.Api;
import java.nio.ByteBuffer;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.message.RequestHeaderData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Readable;

/** Decodes requests within resource limits. Every method throws {@link BadRequestException} for input that it cannot decode. */
final class Decoder {
    /** The memory limit for one large request's objects. Only one such request is decoded at a time. */
    private static final long MAX_MEMORY = Runtime.getRuntime().maxMemory() / 4;

    /** A larger request is considered expensive, unless its bytes are records. */
    static final int CHEAP_BYTES = 256 << 10;

    /** Producers and consumers with many partitions send such requests constantly, and must not queue behind other clients. */
    private static final int CHEAP_PARTITIONS = 8 * PortLimits.CHEAP_PARTS;

    private static final Set<ApiKeys> OF_RECORDS =
            EnumSet.of(ApiKeys.PRODUCE, ApiKeys.FETCH, ApiKeys.SHARE_FETCH, ApiKeys.SHARE_ACKNOWLEDGE);

    private Decoder() {}

    static RequestHeaderData header(Api<?> api, short version, ByteBuffer bytes) {
        try {
            return new RequestHeaderData(
                    new BoundedReadable(bytes, MAX_MEMORY, PortLimits.CHEAP_PARTS),
                    api.key().requestHeaderVersion(version));
        } catch (RuntimeException e) { // any failure in the generated code
            throw malformed(api, version, e);
        }
    }

    /** Decodes the body if it is small enough for any thread to handle. The buffer's position is unchanged. */
    static <Q extends ApiMessage> Optional<Q> cheapBody(
            Api<Q> api, short version, ByteBuffer bytes, boolean hasRights) {

        boolean isProduce = api.key() == ApiKeys.PRODUCE;
        if (bytes.remaining() > CHEAP_BYTES && !isProduce) {
            return Optional.empty();
        }
        int parts = hasRights && OF_RECORDS.contains(api.key()) ? CHEAP_PARTITIONS : PortLimits.CHEAP_PARTS;
        if (!KeyedArrays.areCheap(api.key(), version, bytes, parts)) {
            return Optional.empty();
        }
        if (bytes.remaining() <= PortLimits.CHEAP_PARTS) { // a part has at least one byte
            return Optional.of(read(api, version, new ByteBufferAccessor(bytes.duplicate())));
        }
        BoundedReadable bounded = new BoundedReadable(bytes.duplicate(), MAX_MEMORY, parts);
        try {
            return Optional.of(read(api, version, bounded));
        } catch (BadRequestException e) {
            if (bounded.hasTooManyParts()) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Decodes a body of any size. This can take seconds of CPU time. */
    static <Q extends ApiMessage> Q body(Api<Q> api, short version, ByteBuffer bytes, boolean hasRights) {
        int parts = hasRights ? PortLimits.PARTS : PortLimits.PARTS_WITHOUT_PERMISSIONS;
        try {
            KeyedArrays.check(api.key(), version, bytes, parts);
        } catch (BadRequestException e) {
            throw e;
        } catch (RuntimeException e) {
            throw malformed(api, version, e);
        }
        return read(api, version, new BoundedReadable(bytes.duplicate(), MAX_MEMORY, parts));
    }

    @SuppressWarnings("unchecked") // an API's type parameter matches its key
    private static <Q extends ApiMessage> Q read(Api<Q> api, short version, Readable bytes) {
        try {
            ApiMessage body = api.key().messageType.newRequest();
            body.read(bytes, version);
            return (Q) body;
        } catch (BadRequestException e) {
            throw e;
        } catch (RuntimeException e) { // any failure in the generated code
            throw malformed(api, version, e);
        }
    }

    private static BadRequestException malformed(Api<?> api, short version, RuntimeException cause) {
        return new BadRequestException("malformed " + api.key() + " request (version " + version + "): " + cause);
    }
}
