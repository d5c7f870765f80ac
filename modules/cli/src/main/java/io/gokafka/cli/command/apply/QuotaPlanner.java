package io.gokafka.cli.command.apply;

import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.cli.manifest.Manifest;
import io.gokafka.cli.manifest.ManifestWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans a file's quotas. */
record QuotaPlanner(PlanContext context) {
    List<Step> plan(List<Manifest.Quota> quotas, List<Manifest.User> users) {
        Map<QuotaEntity, Map<QuotaType, Double>> all = quotas.isEmpty()
                ? context.unlisted("quotas", context.client().access()::quotas)
                : Step.checked(quotas.getFirst().place(), context.client().access()::quotas);
        Map<QuotaEntity, Manifest.Quota> wanted = new LinkedHashMap<>();
        for (Manifest.Quota quota : quotas) {
            if (quota.limits().isEmpty() && !context.options().prunes()) {
                throw quota.place()
                        .error("without --prune-all, a quota must set at least one of "
                                + Stream.of(QuotaType.values())
                                        .map(QuotaType::key)
                                        .collect(Collectors.joining(", ")));
            }
            wanted.put(quota.entity(), quota);
        }
        // A user without the key "quotas" is unlimited in the file.
        for (Manifest.User user : users) {
            QuotaEntity entity = new QuotaEntity(
                    Optional.of(user.name().equals(Acl.ANY) ? QuotaEntity.DEFAULT : user.name()), Optional.empty());
            wanted.putIfAbsent(entity, new Manifest.Quota(user.place(), entity, Map.of()));
        }
        context.keepsOthers(
                "quotas",
                all.keySet().stream()
                        .filter(entity -> !wanted.containsKey(entity))
                        .map(QuotaEntity::toString)
                        .toList());
        return wanted.values().stream()
                .flatMap(quota -> plan(quota, all.getOrDefault(quota.entity(), Map.of())).stream())
                .toList();
    }

    private List<Step> plan(Manifest.Quota quota, Map<QuotaType, Double> now) {
        QuotaEntity entity = quota.entity();
        List<QuotaType> removed = now.keySet().stream()
                .sorted()
                .filter(type -> !quota.limits().containsKey(type)
                        && context.removes(quota.place(), type.key() + " of " + entity))
                .toList();
        if (removed.isEmpty() && now.entrySet().containsAll(quota.limits().entrySet())) {
            return List.of();
        }
        List<String> lines = new ArrayList<>(List.of((now.isEmpty() ? "+" : "~") + " quotas of " + entity));
        quota.limits().forEach((type, limit) -> {
            if (!limit.equals(now.get(type))) {
                lines.add(line(type, now, ManifestWriter.limit(type, limit)));
            }
        });
        removed.forEach(type -> lines.add(line(type, now, "not set")));
        Step step = new Step(
                quota.place(),
                lines,
                removed.stream()
                        .map(type -> entity + " would lose the limit " + type.key())
                        .toList(),
                List.of(),
                () -> context.client().access().alterQuotas(entity, quota.limits(), removed));
        return context.validated(new AlterQuotas(entity, quota.limits(), removed, true), List.of(step));
    }

    private static String line(QuotaType type, Map<QuotaType, Double> now, String after) {
        Double before = now.get(type);
        return "    " + type.key() + ": " + (before == null ? "" : ManifestWriter.limit(type, before) + " -> ") + after;
    }
}
