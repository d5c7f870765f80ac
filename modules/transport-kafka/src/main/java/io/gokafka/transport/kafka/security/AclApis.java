package io.gokafka.transport.kafka.security;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.Requests;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.ResourceType;
import io.gokafka.transport.kafka.api.Answers;
import io.gokafka.transport.kafka.api.Call;
import io.gokafka.transport.kafka.api.KafkaErrors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsMatchingAcl;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsResponseData.AclDescription;
import org.apache.kafka.common.message.DescribeAclsResponseData.DescribeAclsResource;

/** DescribeAcls, CreateAcls and DeleteAcls. */
record AclApis(Requests requests) {
    DescribeAclsResponseData describe(DescribeAclsRequestData request, Call call) throws InterruptedException {
        try {
            AclFilter filter = new AclCodes(
                            request.resourceTypeFilter(),
                            request.resourceNameFilter(),
                            request.patternTypeFilter(),
                            request.principalFilter(),
                            request.hostFilter(),
                            request.operation(),
                            request.permissionType())
                    .toFilter();
            return new DescribeAclsResponseData()
                    .setResources(byResource(Answers.await(requests.submit(new DescribeAcls(filter), call.context()))
                            .acls()));
        } catch (RequestException e) {
            return new DescribeAclsResponseData()
                    .setErrorCode(KafkaErrors.admin(e.code()).code())
                    .setErrorMessage(e.getMessage());
        }
    }

    private static List<DescribeAclsResource> byResource(List<Acl> acls) {
        Map<List<Object>, DescribeAclsResource> resources = new LinkedHashMap<>();
        for (Acl acl : acls) {
            if (acl.type() == ResourceType.SUBJECT) {
                continue; // the Kafka protocol has no code for this type
            }
            AclCodes codes = AclCodes.of(acl);
            resources
                    .computeIfAbsent(
                            List.of(acl.type(), acl.name(), acl.prefixed()),
                            _ -> new DescribeAclsResource()
                                    .setResourceType(codes.type())
                                    .setResourceName(acl.name())
                                    .setPatternType(codes.pattern()))
                    .acls()
                    .add(new AclDescription()
                            .setPrincipal(acl.principal())
                            .setHost(acl.host())
                            .setOperation(codes.operation())
                            .setPermissionType(codes.permission()));
        }
        return List.copyOf(resources.values());
    }

    CreateAclsResponseData create(CreateAclsRequestData request, Call call) throws InterruptedException {
        return new CreateAclsResponseData().setResults(createAll(request.creations(), call));
    }

    /**
     * Creates all ACLs in one change. In Kafka each ACL fails independently, so a rejected change is bisected to find the invalid ones.
     */
    private List<AclCreationResult> createAll(List<AclCreation> creations, Call call) throws InterruptedException {
        AclCreationResult result = new AclCreationResult();
        try {
            Answers.await(requests.submit(
                    new AlterAcls(creations.stream().map(AclApis::acl).toList(), List.of()), call.context()));
        } catch (RequestException e) {
            if (e.code() == ErrorCode.INVALID_REQUEST && creations.size() > 1) {
                int half = creations.size() / 2;
                List<AclCreationResult> both = new ArrayList<>(createAll(creations.subList(0, half), call));
                both.addAll(createAll(creations.subList(half, creations.size()), call));
                return both;
            }
            result.setErrorCode(KafkaErrors.admin(e.code()).code()).setErrorMessage(e.getMessage());
        }
        return Collections.nCopies(creations.size(), result);
    }

    private static Acl acl(AclCreation rule) {
        return AlterAcls.aclOf(new AclCodes(
                        rule.resourceType(),
                        rule.resourceName(),
                        rule.resourcePatternType(),
                        rule.principal(),
                        rule.host(),
                        rule.operation(),
                        rule.permissionType())
                .toFilter());
    }

    DeleteAclsResponseData delete(DeleteAclsRequestData request, Call call) throws InterruptedException {
        DeleteAclsResponseData response = new DeleteAclsResponseData();
        for (DeleteAclsFilter filter : request.filters()) {
            response.filterResults().add(deleteSelected(filter, call));
        }
        return response;
    }

    private DeleteAclsFilterResult deleteSelected(DeleteAclsFilter sent, Call call) throws InterruptedException {
        try {
            AclFilter filter = new AclCodes(
                            sent.resourceTypeFilter(),
                            sent.resourceNameFilter(),
                            sent.patternTypeFilter(),
                            sent.principalFilter(),
                            sent.hostFilter(),
                            sent.operation(),
                            sent.permissionType())
                    .toFilter();
            AlterAcls.Result done =
                    Answers.await(requests.submit(new AlterAcls(List.of(), withoutSubjects(filter)), call.context()));
            return new DeleteAclsFilterResult()
                    .setMatchingAcls(
                            done.removed().stream().map(AclApis::removed).toList());
        } catch (RequestException e) {
            return new DeleteAclsFilterResult()
                    .setErrorCode(KafkaErrors.admin(e.code()).code())
                    .setErrorMessage(e.getMessage());
        }
    }

    /** Kafka clients cannot see ACLs on subjects, so they must not be able to delete them. */
    private static List<AclFilter> withoutSubjects(AclFilter filter) {
        return Stream.of(ResourceType.values())
                .filter(type -> type != ResourceType.SUBJECT && filter.type().orElse(type) == type)
                .map(type -> new AclFilter(
                        filter.principal(),
                        filter.host(),
                        filter.allows(),
                        filter.operation(),
                        Optional.of(type),
                        filter.name(),
                        filter.patterns()))
                .toList();
    }

    private static DeleteAclsMatchingAcl removed(Acl acl) {
        AclCodes codes = AclCodes.of(acl);
        return new DeleteAclsMatchingAcl()
                .setResourceType(codes.type())
                .setResourceName(acl.name())
                .setPatternType(codes.pattern())
                .setPrincipal(acl.principal())
                .setHost(acl.host())
                .setOperation(codes.operation())
                .setPermissionType(codes.permission());
    }
}
