package io.gokafka.broker.transfer;

import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Right;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.Changes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Exports and imports quotas. The other cluster's limit replaces the one here. Every imported change is written to the audit log. */
record QuotaState(ClusterCaller cluster) implements PortableState<SourceAccess.Quotas> {
    private record Key(QuotaEntity entity, QuotaType type) {}

    @Override
    public String kind() {
        return "quotas";
    }

    @Override
    public Class<SourceAccess.Quotas> type() {
        return SourceAccess.Quotas.class;
    }

    @Override
    public byte[] export(String part, RequestContext reader) {
        cluster.caller(reader, ExportState.class).needs(Right.cluster(Operation.DESCRIBE_CONFIGS));
        Map<Key, Double> limits = limits(cluster.image().security().quotas());
        ByteWriter out = new ByteWriter().number(limits.size());
        limits.forEach((key, limit) -> write(out, key, limit));
        return out.toBytes();
    }

    private static ByteWriter write(ByteWriter out, Key key, double limit) {
        return out.optional(key.entity().user())
                .optional(key.entity().clientId())
                .optional(key.entity().ip())
                .text(key.type().name())
                .number(Double.doubleToLongBits(limit));
    }

    @Override
    public SourceAccess.Quotas read(String part, Exported exported) throws InterruptedException {
        ByteReader in = new ByteReader(exported.part(part));
        Map<QuotaEntity, Map<QuotaType, Double>> quotas = new HashMap<>();
        for (int left = in.length(); left > 0; left--) {
            quotas.computeIfAbsent(new QuotaEntity(in.optional(), in.optional(), in.optional()), _ -> new HashMap<>())
                    .put(QuotaType.valueOf(in.text()), Double.longBitsToDouble(in.number()));
        }
        return new SourceAccess.Quotas(quotas, List.of());
    }

    @Override
    public ImportReport importFrom(String part, SourceAccess.Quotas state, ImportTerms terms)
            throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        state.foreign()
                .forEach(quota -> findings.add(
                        Finding.of(Finding.Kind.NOTE, "Quota types that gokafka does not support are skipped", quota)));
        Map<Key, Double> there = limits(state.quotas());
        Map<Key, Double> here = limits(cluster.image().security().quotas());
        for (Key own : plan(there, here, terms).kept()) {
            here.remove(own);
            if (!there.containsKey(own)) {
                findings.add(Finding.of(
                        Finding.Kind.NOTE, "Quotas missing from the source are kept without --overwrite", name(own)));
            }
        }
        MarkedChanges<Key, Double> changes = plan(there, here, terms);
        if (terms.isDryRun()) {
            changes.changed()
                    .forEach(key -> findings.add(Finding.of(Finding.Kind.DIFFERS, "Quotas differ", name(key))));
        } else {
            changes.apply(terms.marks(), () -> write(changes, terms.importer()));
        }
        return new ImportReport(state.quotas().size(), findings);
    }

    private static MarkedChanges<Key, Double> plan(Map<Key, Double> there, Map<Key, Double> here, ImportTerms terms) {
        return MarkedChanges.of(
                there,
                here,
                terms.marks().all(),
                terms.overwrites(),
                (key, limit) -> Marks.of(write(new ByteWriter(), key, limit)));
    }

    private void write(MarkedChanges<Key, Double> changes, String importer) throws InterruptedException {
        for (Key key : changes.changed().toList()) {
            Double limit = changes.put().get(key);
            AlterQuotas request = limit == null
                    ? new AlterQuotas(key.entity(), Map.of(), List.of(key.type()), false)
                    : new AlterQuotas(key.entity(), Map.of(key.type(), limit), List.of(), false);
            var _ = cluster.committed(cluster.kernel().metadata().alterQuotas(request));
            cluster.audit(importer, Right.cluster(Operation.ALTER_CONFIGS), AlterQuotas.class, Changes.of(request));
        }
    }

    private static Map<Key, Double> limits(Map<QuotaEntity, Map<QuotaType, Double>> quotas) {
        Map<Key, Double> limits = new HashMap<>();
        quotas.forEach((entity, own) -> own.forEach((type, limit) -> limits.put(new Key(entity, type), limit)));
        return limits;
    }

    private static String name(Key key) {
        return key.type().key() + " for " + key.entity();
    }
}
