package io.gokafka.transport.grpc.codec.derive;

import com.google.protobuf.Message;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Where one Java value goes in a message: one field, or several for a record.
 *
 * @param writer sets the fields
 * @param reader reads the value from the fields
 */
record Slot(BiConsumer<Object, Message.Builder> writer, Function<Message, Object> reader) {
    /** The conversion to a message that has only this slot. */
    Conversion asMessage(Message prototype) {
        return new Conversion(
                value -> {
                    Message.Builder message = prototype.newBuilderForType();
                    writer.accept(value, message);
                    return message.build();
                },
                message -> reader.apply((Message) message));
    }

    /** The same slot, for a value that is converted before it is written. */
    Slot after(Conversion first) {
        return new Slot((value, message) -> writer.accept(first.write(value), message), reader.andThen(first.reader()));
    }
}
