package io.gokafka.transport.grpc.codec;

import com.google.protobuf.Message;
import io.gokafka.api.request.ClassicHeartbeat;
import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.SyncGroup;
import io.gokafka.common.request.RequestTypes;
import io.gokafka.transport.grpc.proto.BackupsGrpc;
import io.gokafka.transport.grpc.proto.BalanceGrpc;
import io.gokafka.transport.grpc.proto.ClusterGrpc;
import io.gokafka.transport.grpc.proto.GroupsGrpc;
import io.gokafka.transport.grpc.proto.LimitsGrpc;
import io.gokafka.transport.grpc.proto.LinksGrpc;
import io.gokafka.transport.grpc.proto.ListOffsetsRequest;
import io.gokafka.transport.grpc.proto.ListOffsetsResponse;
import io.gokafka.transport.grpc.proto.LogGrpc;
import io.gokafka.transport.grpc.proto.MonitoringGrpc;
import io.gokafka.transport.grpc.proto.QueuesGrpc;
import io.gokafka.transport.grpc.proto.SchedulesGrpc;
import io.gokafka.transport.grpc.proto.SchemasGrpc;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import io.gokafka.transport.grpc.proto.TieringGrpc;
import io.gokafka.transport.grpc.proto.TopicsGrpc;
import io.gokafka.transport.grpc.proto.TransactionsGrpc;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The mappings of all request types. Produce and Fetch are handwritten because they carry the records. Every other request uses the RPC of
 * the same name and a derived mapping.
 */
public final class Mappings {
    /** The mapping of Produce, which the produce stream uses too. */
    public static final ProduceMapping PRODUCE = new ProduceMapping(InstantSource.system());

    /** The mapping of ListOffsets, which ListManyOffsets uses too. */
    public static final Mapping<ListOffsets, ListOffsets.Result, ListOffsetsRequest, ListOffsetsResponse> LIST_OFFSETS =
            new DerivedMapping<>(ListOffsets.class, LogGrpc.getListOffsetsMethod());

    /** The classic group protocol is only for Kafka clients. */
    private static final Set<Class<?>> WITHOUT_RPC = Set.of(JoinGroup.class, SyncGroup.class, ClassicHeartbeat.class);

    static final List<ServiceDescriptor> SERVICES = List.of(
            BackupsGrpc.getServiceDescriptor(),
            TieringGrpc.getServiceDescriptor(),
            SchedulesGrpc.getServiceDescriptor(),
            BalanceGrpc.getServiceDescriptor(),
            ClusterGrpc.getServiceDescriptor(),
            GroupsGrpc.getServiceDescriptor(),
            LimitsGrpc.getServiceDescriptor(),
            LinksGrpc.getServiceDescriptor(),
            LogGrpc.getServiceDescriptor(),
            MonitoringGrpc.getServiceDescriptor(),
            SchemasGrpc.getServiceDescriptor(),
            QueuesGrpc.getServiceDescriptor(),
            SecurityGrpc.getServiceDescriptor(),
            TopicsGrpc.getServiceDescriptor(),
            TransactionsGrpc.getServiceDescriptor());

    private static final Map<Class<?>, Mapping<?, ?, ?, ?>> BY_TYPE = byType();

    /** All mappings, with Produce first. */
    public static final List<Mapping<?, ?, ?, ?>> ALL = List.copyOf(BY_TYPE.values());

    private Mappings() {}

    /** The mapping for a request's type. */
    @SuppressWarnings("unchecked") // each mapping is keyed by its own type
    public static <T extends Request<R>, R extends Response> Mapping<T, R, ?, ?> of(T request) {
        Mapping<?, ?, ?, ?> mapping = BY_TYPE.get(request.getClass());
        if (mapping == null) {
            throw new IllegalStateException("no mapping for " + request.getClass());
        }
        return (Mapping<T, R, ?, ?>) mapping;
    }

    private static Map<Class<?>, Mapping<?, ?, ?, ?>> byType() {
        Map<Class<?>, Mapping<?, ?, ?, ?>> mappings = new LinkedHashMap<>();
        Mapping<?, ?, ?, ?> removeMembers = new DerivedMapping<>(LeaveGroup.class, GroupsGrpc.getRemoveMembersMethod());
        for (Mapping<?, ?, ?, ?> mapping : List.of(PRODUCE, new FetchMapping(), LIST_OFFSETS, removeMembers)) {
            mappings.put(mapping.type(), mapping);
        }
        Map<String, MethodDescriptor<?, ?>> rpcs = rpcsByName();
        for (Class<?> type : RequestTypes.ALL) {
            if (!mappings.containsKey(type) && !WITHOUT_RPC.contains(type)) {
                mappings.put(type, derived(type, rpcs));
            }
        }
        return mappings;
    }

    private static Map<String, MethodDescriptor<?, ?>> rpcsByName() {
        Map<String, MethodDescriptor<?, ?>> rpcs = new HashMap<>();
        for (ServiceDescriptor service : SERVICES) {
            for (MethodDescriptor<?, ?> rpc : service.getMethods()) {
                if (rpcs.put(rpc.getBareMethodName(), rpc) != null) {
                    throw new IllegalStateException(
                            "two services define an RPC named " + rpc.getBareMethodName() + ": rename the new one");
                }
            }
        }
        return rpcs;
    }

    @SuppressWarnings("unchecked") // the type is a request, and generated RPCs carry messages
    private static Mapping<?, ?, ?, ?> derived(Class<?> type, Map<String, MethodDescriptor<?, ?>> rpcs) {
        MethodDescriptor<?, ?> rpc = rpcs.get(type.getSimpleName());
        if (rpc == null) {
            throw new IllegalStateException(
                    "request " + type.getSimpleName()
                            + " has no RPC: add one with this name to a .proto file, and add any new service to Mappings.SERVICES");
        }
        return new DerivedMapping<>((Class<Request<Response>>) type, (MethodDescriptor<Message, Message>) rpc);
    }
}
