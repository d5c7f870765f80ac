package io.gokafka.cli.command.security;

import io.gokafka.api.config.Quantities;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Table;
import io.gokafka.client.GokafkaClient;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

@Declaration(
        summary = "list quotas",
        examples = "gokafka quotas list",
        details = "Includes quotas that can be set only with `kafka-configs.sh`.")
public final class QuotasListCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            show(client.access().quotas(), output, invocation.out());
        }
        return ExitCode.OK;
    }

    static void show(Map<QuotaEntity, Map<QuotaType, Double>> quotas, OutputOptions output, Output out) {
        Map<QuotaEntity, Map<QuotaType, Double>> sorted = new TreeMap<>(Comparator.comparing(QuotaEntity::toString));
        sorted.putAll(quotas);
        output.show(
                out,
                () -> table(sorted),
                () -> sorted.entrySet().stream()
                        .map(each -> json(each.getKey(), each.getValue()))
                        .toList());
    }

    /** The columns of rarely used quotas appear only if one is set. */
    private static Table table(Map<QuotaEntity, Map<QuotaType, Double>> quotas) {
        boolean hasMore = quotas.values().stream()
                .anyMatch(limits -> limits.containsKey(QuotaType.CONTROLLER_MUTATION_RATE)
                        || limits.containsKey(QuotaType.CONNECTION_CREATION_RATE));
        String[] heads = {
            "USER", "CLIENT ID", "PRODUCE/S", "CONSUME/S", "REQUESTS/S", "MUTATIONS/S", "IP", "CONNECTIONS/S"
        };
        int columns = hasMore ? heads.length : heads.length - 3;
        Table table = Table.of(Arrays.copyOf(heads, columns));
        quotas.forEach((entity, limits) -> {
            String[] cells = {
                name(entity.user()).orElse(""),
                name(entity.clientId()).orElse(""),
                limit(limits, QuotaType.PRODUCER_BYTE_RATE, Quantities::bytesText),
                limit(limits, QuotaType.CONSUMER_BYTE_RATE, Quantities::bytesText),
                limit(limits, QuotaType.REQUEST_PERCENTAGE, Long::toString),
                limit(limits, QuotaType.CONTROLLER_MUTATION_RATE, Long::toString),
                name(entity.ip()).orElse(""),
                limit(limits, QuotaType.CONNECTION_CREATION_RATE, Long::toString)
            };
            table.row((Object[]) Arrays.copyOf(cells, columns));
        });
        return table;
    }

    private static String limit(Map<QuotaType, Double> limits, QuotaType type, LongFunction<String> text) {
        Double limit = limits.get(type);
        return limit == null ? "" : text.apply(Math.round(limit * type.unit()));
    }

    private record EntityJson(
            @Nullable String user, @Nullable String clientId, Optional<String> ip) {}

    private static Object json(QuotaEntity entity, Map<QuotaType, Double> quotas) {
        Map<String, Double> limits = new LinkedHashMap<>();
        new TreeMap<>(quotas).forEach((type, limit) -> limits.put(type.key(), limit));
        return Json.merge(
                new EntityJson(
                        name(entity.user()).orElse(null),
                        name(entity.clientId()).orElse(null),
                        name(entity.ip())),
                limits);
    }

    private static Optional<String> name(Optional<String> part) {
        return part.map(name -> name.equals(QuotaEntity.DEFAULT) ? Acl.ANY : name);
    }
}
