package io.gokafka.transport.grpc.codec;

import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.DescribeQuotas;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.transport.grpc.codec.derive.Enums;
import io.gokafka.transport.grpc.proto.AlterQuotasRequest;
import io.gokafka.transport.grpc.proto.DescribeQuotasResponse;
import io.gokafka.transport.grpc.proto.EntityQuotas;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The quota messages, which cannot be derived because one message holds both an entity and its limits. */
final class QuotaMessages {
    /** The types in the field {@code quotas}. The API puts all others in {@code more_quotas}. */
    private static final Set<QuotaType> FIRST_TYPES =
            Set.of(QuotaType.PRODUCER_BYTE_RATE, QuotaType.CONSUMER_BYTE_RATE, QuotaType.REQUEST_PERCENTAGE);

    private QuotaMessages() {}

    static AlterQuotasRequest write(AlterQuotas request) {
        return AlterQuotasRequest.newBuilder()
                .setSet(write(request.entity(), request.set()))
                .addAllRemove(request.remove().stream().map(QuotaType::key).toList())
                .setValidateOnly(request.validateOnly())
                .build();
    }

    static AlterQuotas read(AlterQuotasRequest message) {
        return new AlterQuotas(
                entity(message.getSet()),
                limits(message.getSet()),
                message.getRemoveList().stream()
                        .map(name -> Enums.constant(QuotaType.class, name))
                        .toList(),
                message.getValidateOnly());
    }

    static DescribeQuotasResponse write(DescribeQuotas.Result answer) {
        return DescribeQuotasResponse.newBuilder()
                .addAllQuotas(write(answer, FIRST_TYPES::contains))
                .addAllMoreQuotas(write(answer, type -> !FIRST_TYPES.contains(type)))
                .build();
    }

    private static List<EntityQuotas> write(DescribeQuotas.Result answer, Predicate<QuotaType> isWanted) {
        List<EntityQuotas> messages = new ArrayList<>();
        answer.quotas().forEach((entity, limits) -> {
            Map<QuotaType, Double> wanted = new HashMap<>(limits);
            wanted.keySet().removeIf(isWanted.negate());
            if (!wanted.isEmpty()) {
                messages.add(write(entity, wanted));
            }
        });
        return messages;
    }

    static DescribeQuotas.Result read(DescribeQuotasResponse message) {
        Map<QuotaEntity, Map<QuotaType, Double>> all = new HashMap<>();
        Stream.concat(message.getQuotasList().stream(), message.getMoreQuotasList().stream())
                .forEach(each -> all.computeIfAbsent(entity(each), _ -> new EnumMap<>(QuotaType.class))
                        .putAll(limits(each)));
        all.replaceAll((_, limits) -> Map.copyOf(limits));
        return new DescribeQuotas.Result(all);
    }

    private static EntityQuotas write(QuotaEntity entity, Map<QuotaType, Double> limits) {
        EntityQuotas.Builder message = EntityQuotas.newBuilder();
        entity.user().ifPresent(message::setUser);
        entity.clientId().ifPresent(message::setClientId);
        entity.ip().ifPresent(message::setIp);
        limits.forEach((type, limit) -> message.putLimits(type.key(), limit));
        return message.build();
    }

    private static QuotaEntity entity(EntityQuotas message) {
        return new QuotaEntity(
                Values.text(message.hasUser(), message.getUser()),
                Values.text(message.hasClientId(), message.getClientId()),
                Values.text(message.hasIp(), message.getIp()));
    }

    private static Map<QuotaType, Double> limits(EntityQuotas message) {
        Map<QuotaType, Double> limits = new EnumMap<>(QuotaType.class);
        message.getLimitsMap().forEach((name, limit) -> limits.put(Enums.constant(QuotaType.class, name), limit));
        return Map.copyOf(limits);
    }
}
