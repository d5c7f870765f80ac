package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.transport.grpc.proto.AclBinding;
import io.gokafka.transport.grpc.proto.AlterAclsRequest;
import io.gokafka.transport.grpc.proto.AlterAclsResponse;
import io.gokafka.transport.grpc.proto.CheckAccessRequest;
import io.gokafka.transport.grpc.proto.CheckAccessResponse;
import io.gokafka.transport.grpc.proto.DescribeAclsRequest;
import io.gokafka.transport.grpc.proto.DescribeAclsResponse;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import java.util.List;
import java.util.Optional;

/** Changing, listing and checking rules. */
final class AclMappings {
    static final Mapping<AlterAcls, AlterAcls.Result, AlterAclsRequest, AlterAclsResponse> ALTER =
            new FunctionMapping<>(
                    AlterAcls.class,
                    SecurityGrpc.getAlterAclsMethod(),
                    false,
                    request -> AlterAclsRequest.newBuilder()
                            .addAllAdd(writeRules(request.add()))
                            .addAllRemove(request.remove().stream()
                                    .map(AclMappings::write)
                                    .toList())
                            .build(),
                    message -> new AlterAcls(
                            readRules(message.getAddList()),
                            message.getRemoveList().stream()
                                    .map(AclMappings::read)
                                    .toList()),
                    answer -> AlterAclsResponse.newBuilder()
                            .addAllRemoved(writeRules(answer.removed()))
                            .build(),
                    message -> new AlterAcls.Result(readRules(message.getRemovedList())));

    static final Mapping<DescribeAcls, DescribeAcls.Result, DescribeAclsRequest, DescribeAclsResponse> DESCRIBE =
            new FunctionMapping<>(
                    DescribeAcls.class,
                    SecurityGrpc.getDescribeAclsMethod(),
                    true,
                    request -> DescribeAclsRequest.newBuilder()
                            .setFilter(write(request.filter()))
                            .build(),
                    message -> new DescribeAcls(read(message.getFilter())),
                    answer -> DescribeAclsResponse.newBuilder()
                            .addAllAcls(writeRules(answer.acls()))
                            .build(),
                    message -> new DescribeAcls.Result(readRules(message.getAclsList())));

    static final Mapping<CheckAccess, CheckAccess.Result, CheckAccessRequest, CheckAccessResponse> CHECK =
            new FunctionMapping<>(
                    CheckAccess.class,
                    SecurityGrpc.getCheckAccessMethod(),
                    true,
                    request -> CheckAccessRequest.newBuilder()
                            .setUser(request.user())
                            .setHost(request.host())
                            .setOperation(request.right().operation().name())
                            .setResourceType(request.right().type().name())
                            .setName(request.right().name())
                            .build(),
                    message -> new CheckAccess(
                            message.getUser(),
                            message.getHost(),
                            new Right(
                                    Values.constant(Operation.class, message.getOperation()),
                                    Values.constant(ResourceType.class, message.getResourceType()),
                                    message.getName())),
                    answer -> CheckAccessResponse.newBuilder()
                            .setAllowed(answer.allowed())
                            .setReason(answer.reason())
                            .build(),
                    message -> new CheckAccess.Result(message.getAllowed(), message.getReason()));

    private AclMappings() {}

    private static List<AclBinding> writeRules(List<Acl> acls) {
        return acls.stream().map(acl -> write(AclFilter.of(acl))).toList();
    }

    private static List<Acl> readRules(List<AclBinding> bindings) {
        return bindings.stream().map(binding -> read(binding).toAcl()).toList();
    }

    private static AclBinding write(AclFilter filter) {
        AclBinding.Builder binding =
                AclBinding.newBuilder().setPatternType(filter.patterns().name());
        filter.principal().ifPresent(binding::setPrincipal);
        filter.host().ifPresent(binding::setHost);
        filter.allows().ifPresent(binding::setAllows);
        filter.operation().map(Operation::name).ifPresent(binding::setOperation);
        filter.type().map(ResourceType::name).ifPresent(binding::setResourceType);
        filter.name().ifPresent(binding::setName);
        return binding.build();
    }

    private static AclFilter read(AclBinding binding) {
        return new AclFilter(
                Values.text(binding.hasPrincipal(), binding.getPrincipal()),
                Values.text(binding.hasHost(), binding.getHost()),
                binding.hasAllows() ? Optional.of(binding.getAllows()) : Optional.empty(),
                Values.text(binding.hasOperation(), binding.getOperation())
                        .map(name -> Values.constant(Operation.class, name)),
                Values.text(binding.hasResourceType(), binding.getResourceType())
                        .map(name -> Values.constant(ResourceType.class, name)),
                Values.text(binding.hasName(), binding.getName()),
                binding.hasPatternType()
                        ? Values.constant(AclFilter.Patterns.class, binding.getPatternType())
                        : AclFilter.Patterns.ANY);
    }
}
