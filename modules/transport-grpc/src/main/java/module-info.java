/**
 * The server and client of the native gRPC API. Nothing depends on this plugin, so it exports nothing.
 *
 * <p>gRPC has no module descriptors, so it must stay in this plugin's layer. Its dependencies Guava and perfmark need not be required here,
 * because all modules in a plugin's directory are resolved.
 */
module io.gokafka.transport.grpc {
    requires com.google.protobuf;
    requires io.gokafka.api;
    requires io.gokafka.common;
    requires io.gokafka.transport.grpc.proto;
    requires io.grpc;
    requires io.grpc.netty;
    requires io.grpc.protobuf;
    requires io.grpc.stub;
    requires io.netty.buffer;
    requires io.netty.common;
    requires io.netty.codec;
    requires io.netty.codec.http2; // MessageCounter sees the frames that gRPC buffers
    requires io.netty.handler;
    requires io.netty.transport;
    requires java.logging; // gRPC and netty log stack traces for bad input from unauthenticated clients: QuietLogs
    requires static org.jspecify;

    provides io.gokafka.api.transport.TransportProvider with
            io.gokafka.transport.grpc.GrpcTransportProvider;
    provides io.gokafka.api.transport.ClientTransportProvider with
            io.gokafka.transport.grpc.GrpcClientTransportProvider;
}
