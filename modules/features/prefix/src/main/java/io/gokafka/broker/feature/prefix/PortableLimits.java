package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.AlterPrefixLimits;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.ImportReport;
import io.gokafka.broker.transfer.ImportTerms;
import io.gokafka.broker.transfer.PortableState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Prefix limits in a backup. An import adds the prefixes that have no limits here, and leaves all others unchanged. */
record PortableLimits(ClusterCaller cluster) implements PortableState<Prefixes> {
    static final String KIND = "limits";

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Prefixes> type() {
        return Prefixes.class;
    }

    /** A source topic may predate the source's limits, which would then keep the link from mirroring it. */
    @Override
    public boolean isCopiedByLinks() {
        return false;
    }

    @Override
    public byte[] export(String part, RequestContext reader) {
        cluster.caller(reader, ExportState.class).needs(PrefixRights.TO_SEE_ALL);
        Collection<Prefix> all = Prefixes.of(cluster.image()).all();
        ByteWriter out = new ByteWriter().number(all.size());
        for (Prefix prefix : all) {
            out.text(prefix.name()).number(prefix.limits().size());
            prefix.limits().forEach((kind, value) -> out.text(kind.name()).number(value));
        }
        return out.toBytes();
    }

    @Override
    public Prefixes read(String part, PortableState.Exported exported) throws InterruptedException {
        ByteReader in = new ByteReader(exported.part(part));
        Prefixes all = Prefixes.NONE;
        for (int prefixes = in.length(); prefixes > 0; prefixes--) {
            String name = in.text();
            Map<PrefixLimit, Long> limits = new EnumMap<>(PrefixLimit.class);
            for (int left = in.length(); left > 0; left--) {
                limits.put(PrefixLimit.valueOf(in.text()), in.number());
            }
            all = all.with(new Prefix(name, limits, 0));
        }
        in.end();
        return all;
    }

    @Override
    public ImportReport importFrom(String part, Prefixes state, ImportTerms terms) throws InterruptedException {
        List<Finding> findings = new ArrayList<>();
        Prefixes here = Prefixes.of(cluster.image());
        for (Prefix prefix : state.all()) {
            Map<PrefixLimit, Long> own = here.get(prefix.name()).limits();
            if (own.isEmpty()) {
                AlterPrefixLimits request = new AlterPrefixLimits(prefix.name(), prefix.limits(), List.of(), false);
                here = here.with(PrefixDecisions.altered(here, request));
                findings.add(Finding.of(
                        Finding.Kind.NOTE, "Prefixes that get their limits from the source", prefix.pattern()));
                if (!terms.isDryRun()) {
                    cluster.change(image -> PrefixDecisions.alter(image, request));
                    cluster.audit(
                            terms.importer(),
                            PrefixRights.TO_CHANGE,
                            AlterPrefixLimits.class,
                            Stream.of(PrefixRights.auditLine(request)));
                }
            } else if (!own.equals(prefix.limits())) {
                findings.add(Finding.of(
                        Finding.Kind.NOTE,
                        "Prefixes that keep their own limits, which differ from the source",
                        prefix.pattern()));
            }
        }
        return new ImportReport(state.all().size(), findings);
    }
}
