package io.gokafka.transport.kafka.server;

import io.gokafka.common.port.PortLimits;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.ResponseHeaderData;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/** A SaslAuthenticate request is too large to read. Its first bytes are enough to send the client an explanation. */
final class LargeLoginException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final short version;
    private final int correlationId;

    LargeLoginException(int size, short version, int correlationId) {
        super("the credentials are " + size + " bytes long, but the maximum token size is " + PortLimits.TOKEN_BYTES
                + " bytes (64 KiB): request fewer claims from the identity provider");
        this.version = (short) Math.clamp(version, 0, ApiKeys.SASL_AUTHENTICATE.latestVersion());
        this.correlationId = correlationId;
    }

    /** The response, without its size prefix. */
    byte[] answer() {
        short headerVersion = ApiKeys.SASL_AUTHENTICATE.responseHeaderVersion(version);
        ResponseHeaderData header = new ResponseHeaderData().setCorrelationId(correlationId);
        SaslAuthenticateResponseData body = new SaslAuthenticateResponseData()
                .setErrorCode(Errors.SASL_AUTHENTICATION_FAILED.code())
                .setErrorMessage(getMessage());
        ObjectSerializationCache cache = new ObjectSerializationCache();
        byte[] bytes = new byte[header.size(cache, headerVersion) + body.size(cache, version)];
        ByteBufferAccessor out = new ByteBufferAccessor(ByteBuffer.wrap(bytes));
        header.write(out, cache, headerVersion);
        body.write(out, cache, version);
        return bytes;
    }
}
