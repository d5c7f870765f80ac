package io.gokafka.transport.grpc.server;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Message;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.RequestException;
import io.gokafka.common.port.ConnectionSlot;
import io.gokafka.common.port.PortLimits;
import io.gokafka.common.thread.CpuThreads;
import io.gokafka.transport.grpc.codec.Failures;
import io.gokafka.transport.grpc.codec.Methods;
import io.grpc.KnownLength;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** Parses requests within {@link PortLimits}. Messages with many parts are parsed on {@link CpuThreads#REQUESTS}. */
final class BoundedMarshaller<M extends Message> implements MethodDescriptor.Marshaller<M> {
    /** Producers routinely send many records per message, and must not queue behind other clients. */
    private static final int CHEAP_PARTS = 16 * PortLimits.CHEAP_PARTS;

    private static final int CHEAP_TO_UNFOLD = 256 << 10;

    private final MethodDescriptor.Marshaller<M> generated;
    private final M prototype;

    private BoundedMarshaller(MethodDescriptor.PrototypeMarshaller<M> generated) {
        this.generated = generated;
        prototype = Objects.requireNonNull(generated.getMessagePrototype());
    }

    /** Wraps a method so that its requests are limited. */
    static <Q extends Message, A> MethodDescriptor<Q, A> of(MethodDescriptor<Q, A> method) {
        var requests = new BoundedMarshaller<>((MethodDescriptor.PrototypeMarshaller<Q>) method.getRequestMarshaller());
        return method.toBuilder(requests, method.getResponseMarshaller()).build();
    }

    @Override
    public InputStream stream(M message) {
        return generated.stream(message);
    }

    @Override
    public M parse(InputStream stream) {
        CurrentCall call = CurrentCall.get();
        call.bytes().parsing();
        try {
            Optional<ConnectionSlot> withoutRights = call.slot().filter(ConnectionSlot::hasNoPermissions);
            if (withoutRights.isEmpty()) {
                return parse(stream, call, true);
            }
            Runnable charge = withoutRights.get().beginWork(0);
            try {
                return parse(stream, call, false);
            } finally {
                charge.run();
            }
        } catch (RequestException e) {
            call.refuse(e.failure());
            throw Failures.toStatus(e.failure());
        }
    }

    private M parse(InputStream stream, CurrentCall call, boolean hasRights) {
        int maxBytes = hasRights ? Integer.MAX_VALUE : PortLimits.REQUEST_BYTES_WITHOUT_PERMISSIONS;
        byte[] bytes = read(stream, maxBytes, call);
        Descriptor type = prototype.getDescriptorForType();
        int cheap = hasRights ? CHEAP_PARTS : PortLimits.CHEAP_PARTS;
        if (bytes.length <= cheap || !MessageParts.exceed(bytes, type, cheap)) {
            return Methods.parse(prototype, bytes);
        }
        call.markCostly();
        int most = hasRights ? PortLimits.PARTS : PortLimits.PARTS_WITHOUT_PERMISSIONS;
        return onCpuThreads(call, () -> {
            if (MessageParts.exceed(bytes, type, most)) {
                throw tooLarge("the request contains more than " + most
                        + " records, partitions, topics or other elements: split it into smaller requests");
            }
            return Methods.parse(prototype, bytes);
        });
    }

    /** A compressed message has no known length, but gRPC limits its decompressed size. */
    private static byte[] read(InputStream stream, int most, CurrentCall call) {
        try {
            if (stream instanceof KnownLength) {
                byte[] bytes = new byte[checked(stream.available(), most)];
                stream.readNBytes(bytes, 0, bytes.length);
                return bytes;
            }
            byte[] start = stream.readNBytes(CHEAP_TO_UNFOLD);
            call.bytes().decompressedTo(start.length);
            return start.length < CHEAP_TO_UNFOLD
                    ? start
                    : onCpuThreads(call, () -> readRest(start, stream, most, call));
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static byte[] readRest(byte[] start, InputStream stream, int most, CurrentCall call) {
        try {
            byte[] rest = stream.readNBytes(most - start.length + 1);
            call.bytes().decompressedTo((long) start.length + rest.length);
            byte[] all = Arrays.copyOf(start, checked(start.length + rest.length, most));
            System.arraycopy(rest, 0, all, start.length, rest.length);
            return all;
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    private static <T> T onCpuThreads(CurrentCall call, Supplier<T> work) {
        return CpuThreads.REQUESTS.call(
                List.of(call.slot().map(ConnectionSlot::user).orElse("")), work);
    }

    private static int checked(int bytes, int most) {
        if (bytes > most) {
            throw tooLarge("requests from users without any permissions are limited to " + most
                    + " bytes; an administrator can grant permissions with 'gokafka acls allow'");
        }
        return bytes;
    }

    private static RequestException tooLarge(String why) {
        return Failure.of(ErrorCode.INVALID_REQUEST, why).toException();
    }

    private static RuntimeException unreadable(IOException e) {
        return Status.INTERNAL.withDescription(e.getMessage()).withCause(e).asRuntimeException();
    }
}
