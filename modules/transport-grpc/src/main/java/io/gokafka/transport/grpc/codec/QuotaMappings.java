package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.transport.grpc.proto.AlterQuotasRequest;
import io.gokafka.transport.grpc.proto.AlterQuotasResponse;
import io.gokafka.transport.grpc.proto.DescribeQuotasRequest;
import io.gokafka.transport.grpc.proto.DescribeQuotasResponse;
import io.gokafka.transport.grpc.proto.EntityQuotas;
import io.gokafka.transport.grpc.proto.SecurityGrpc;
import java.util.EnumMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Changing and listing quotas. */
final class QuotaMappings {
    static final Mapping<AlterQuotas, AlterQuotas.Result, AlterQuotasRequest, AlterQuotasResponse> ALTER =
            new FunctionMapping<>(
                    AlterQuotas.class,
                    SecurityGrpc.getAlterQuotasMethod(),
                    true,
                    request -> AlterQuotasRequest.newBuilder()
                            .setSet(write(request.entity(), request.set()))
                            .addAllRemove(request.remove().stream()
                                    .map(QuotaType::key)
                                    .toList())
                            .setValidateOnly(request.validateOnly())
                            .build(),
                    message -> new AlterQuotas(
                            entity(message.getSet()),
                            limits(message.getSet()),
                            message.getRemoveList().stream()
                                    .map(name -> Values.constant(QuotaType.class, name))
                                    .toList(),
                            message.getValidateOnly()),
                    _ -> AlterQuotasResponse.getDefaultInstance(),
                    _ -> new AlterQuotas.Result());

    static final Mapping<DescribeQuotas, DescribeQuotas.Result, DescribeQuotasRequest, DescribeQuotasResponse>
            DESCRIBE = new FunctionMapping<>(
                    DescribeQuotas.class,
                    SecurityGrpc.getDescribeQuotasMethod(),
                    true,
                    _ -> DescribeQuotasRequest.getDefaultInstance(),
                    _ -> new DescribeQuotas(),
                    answer -> DescribeQuotasResponse.newBuilder()
                            .addAllQuotas(answer.quotas().entrySet().stream()
                                    .map(each -> write(each.getKey(), each.getValue()))
                                    .toList())
                            .build(),
                    message -> new DescribeQuotas.Result(message.getQuotasList().stream()
                            .collect(Collectors.toMap(QuotaMappings::entity, QuotaMappings::limits))));

    private QuotaMappings() {}

    private static EntityQuotas write(QuotaEntity entity, Map<QuotaType, Double> limits) {
        EntityQuotas.Builder message = EntityQuotas.newBuilder();
        entity.user().ifPresent(message::setUser);
        entity.clientId().ifPresent(message::setClientId);
        limits.forEach((type, limit) -> message.putLimits(type.key(), limit));
        return message.build();
    }

    private static QuotaEntity entity(EntityQuotas message) {
        return new QuotaEntity(
                Values.text(message.hasUser(), message.getUser()),
                Values.text(message.hasClientId(), message.getClientId()));
    }

    private static Map<QuotaType, Double> limits(EntityQuotas message) {
        Map<QuotaType, Double> limits = new EnumMap<>(QuotaType.class);
        message.getLimitsMap().forEach((name, limit) -> limits.put(Values.constant(QuotaType.class, name), limit));
        return Map.copyOf(limits);
    }
}
