package io.gokafka.transport.grpc.server;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Counts the parts of an encoded message without parsing it, because two bytes can become a hundred-byte object. A part is a list element,
 * a map entry or an unknown field. Not thread-safe.
 */
final class MessageParts {
    /** A singular field can also be repeated on the wire. This many such fields count as one part. */
    private static final int FIELDS_PER_PART = 16;

    private static final int MAX_DEPTH = 100;

    private final CodedInputStream in;
    private long fieldsLeft;

    private MessageParts(byte[] message, int most) {
        in = CodedInputStream.newInstance(message);
        fieldsLeft = (long) most * FIELDS_PER_PART;
    }

    /** Whether a message has more parts than the limit. False if it turns out to be malformed first, which the parser will report. */
    static boolean exceed(byte[] message, Descriptor type, int most) {
        MessageParts parts = new MessageParts(message, most);
        try {
            parts.count(type, 0);
        } catch (IOException _) {
            return false;
        }
        return parts.fieldsLeft < 0;
    }

    private void count(Descriptor type, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new InvalidProtocolBufferException("the message is nested too deeply");
        }
        while (fieldsLeft >= 0 && !in.isAtEnd()) {
            int tag = in.readTag();
            @Nullable FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wire = WireFormat.getTagWireType(tag);
            boolean isKnown = field != null && field.getLiteType().getWireType() == wire;
            boolean hasLength = wire == WireFormat.WIRETYPE_LENGTH_DELIMITED;
            if (field != null && isKnown && field.getType() == FieldDescriptor.Type.MESSAGE) {
                fieldsLeft -= field.isRepeated() ? FIELDS_PER_PART : 1;
                int outer = in.pushLimit(in.readRawVarint32());
                count(field.getMessageType(), depth + 1);
                in.popLimit(outer);
            } else if (field != null && hasLength && field.isPackable()) {
                int bytes = in.readRawVarint32();
                in.skipRawBytes(bytes);
                fieldsLeft -= (long) bytes * FIELDS_PER_PART / 2;
            } else {
                fieldsLeft -= field != null && isKnown && !field.isRepeated() ? 1 : FIELDS_PER_PART;
                skip(tag);
            }
        }
    }

    /** The API has no protobuf groups, and the parser would keep every field of one, so a group counts as too many parts. */
    private void skip(int tag) throws IOException {
        int wire = WireFormat.getTagWireType(tag);
        if (wire == WireFormat.WIRETYPE_START_GROUP) {
            fieldsLeft = -1;
        } else if (!in.skipField(tag)) {
            throw new InvalidProtocolBufferException("end-group tag without a matching start-group tag");
        }
    }
}
