package io.gokafka.broker.transfer;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.metadata.decision.SecurityDecisions;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.security.access.Changes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Exports and imports ACLs. Every imported change is written to the audit log. */
record AclState(ClusterCaller cluster) implements PortableState<AclRules> {
    private static final int AT_ONCE = 1_000;

    @Override
    public String kind() {
        return "acls";
    }

    @Override
    public Class<AclRules> type() {
        return AclRules.class;
    }

    @Override
    public byte[] export(String part, RequestContext reader) {
        cluster.caller(reader, ExportState.class).needs(Right.cluster(Operation.DESCRIBE));
        List<Acl> acls = cluster.image().security().acls();
        ByteWriter out = new ByteWriter().number(acls.size());
        acls.forEach(acl -> write(out, acl));
        return out.toBytes();
    }

    private static ByteWriter write(ByteWriter out, Acl acl) {
        return out.text(acl.principal())
                .text(acl.host())
                .number(acl.allows() ? 1 : 0)
                .text(acl.operation().name())
                .text(acl.type().name())
                .text(acl.name())
                .number(acl.prefixed() ? 1 : 0);
    }

    @Override
    public AclRules read(String part, Exported exported) throws InterruptedException {
        ByteReader in = new ByteReader(exported.part(part));
        List<Acl> acls = new ArrayList<>();
        for (int left = in.length(); left > 0; left--) {
            acls.add(new Acl(
                    in.text(),
                    in.text(),
                    in.integer() == 1,
                    Operation.valueOf(in.text()),
                    ResourceType.valueOf(in.text()),
                    in.text(),
                    in.integer() == 1));
        }
        return new AclRules(new SourceAccess.Acls(acls, List.of()), true);
    }

    @Override
    public ImportReport importFrom(String part, AclRules state, ImportTerms terms) throws InterruptedException {
        List<Finding> findings = new ArrayList<>(leftOut(state.all()));
        if (cluster.kernel().security().authorizer().mode() == SecurityMode.OFF) {
            findings.add(Finding.of(
                    Finding.Kind.OBSTACLE,
                    "This cluster runs with security=off, so it has no ACLs. Set up security with"
                            + " 'gokafka secure init', or skip copying ACLs",
                    ""));
        }
        boolean isWhole = findings.stream().noneMatch(finding -> finding.kind() == Finding.Kind.OBSTACLE);
        Map<Acl, Boolean> there = followed(state.all().acls(), state, terms);
        Map<Acl, Boolean> here = followed(cluster.image().security().acls(), state, terms);
        if (state.onlyRestricts()) {
            there.keySet().removeIf(acl -> acl.allows() && !here.containsKey(acl));
            here.keySet().removeIf(acl -> !acl.allows() && !there.containsKey(acl));
        }
        MarkedChanges<Acl, Boolean> changes =
                plan(there, here, isWhole, terms.marks().all(), terms.overwrites());
        changes.kept()
                .forEach(acl -> findings.add(Finding.of(
                        Finding.Kind.NOTE,
                        "ACLs missing from the source are kept without --overwrite",
                        acl.toString())));
        if (terms.isDryRun()) {
            changes.changed()
                    .forEach(acl -> findings.add(Finding.of(Finding.Kind.DIFFERS, "ACLs differ", acl.toString())));
        } else {
            changes.apply(terms.marks(), () -> write(changes, terms.importer()));
        }
        return new ImportReport(there.size(), findings);
    }

    /** Unless all deny ACLs can be imported, nothing is added and only allow ACLs are removed. Pure. */
    static MarkedChanges<Acl, Boolean> plan(
            Map<Acl, Boolean> there, Map<Acl, Boolean> here, boolean isWhole, Set<String> marks, boolean overwrites) {
        Map<Acl, Boolean> wanted = new LinkedHashMap<>(there);
        Map<Acl, Boolean> present = new LinkedHashMap<>(here);
        if (!isWhole) {
            wanted.keySet().retainAll(here.keySet());
            present.keySet().removeIf(acl -> !acl.allows() && !there.containsKey(acl));
        }
        return MarkedChanges.of(wanted, present, marks, overwrites, (acl, _) -> Marks.of(write(new ByteWriter(), acl)));
    }

    /** The ACLs that gokafka does not support. Pure. */
    static List<Finding> leftOut(SourceAccess.Acls source) {
        return Stream.concat(
                        source.foreign().stream(),
                        source.acls().stream()
                                .filter(acl -> !SecurityDecisions.isAllowed(acl))
                                .map(acl -> new SourceAccess.ForeignAcl(acl.toString(), !acl.allows())))
                .map(acl -> acl.denies()
                        ? Finding.of(
                                Finding.Kind.OBSTACLE,
                                "No ACLs are copied. Create them manually on this cluster, or remove the deny ACLs that gokafka cannot express"
                                        + " from the source",
                                acl.description())
                        : Finding.of(
                                Finding.Kind.NOTE,
                                "ACL types that gokafka does not support are skipped",
                                acl.description()))
                .toList();
    }

    /** Once a topic is promoted here, an operator may lock clients out of it at the source. */
    private static Map<Acl, Boolean> followed(List<Acl> acls, AclRules state, ImportTerms terms) {
        Map<Acl, Boolean> followed = new LinkedHashMap<>();
        for (Acl acl : acls) {
            boolean hasLeft = acl.type() == ResourceType.TOPIC
                    && terms.promoted().stream().anyMatch(acl::covers)
                    && terms.mirrors().keySet().stream().noneMatch(acl::covers);
            boolean isKnown =
                    state.isOfGokafka() || (acl.type() != ResourceType.SUBJECT && !Principals.isGroup(acl.principal()));
            if (isKnown && !hasLeft && SecurityDecisions.isAllowed(acl)) {
                followed.put(acl, true);
            }
        }
        return followed;
    }

    /** Orders the changes so that nothing is ever allowed that both the old and the new ACLs deny. */
    private void write(MarkedChanges<Acl, Boolean> changes, String importer) throws InterruptedException {
        Set<Acl> added = changes.put().keySet();
        for (boolean allows : List.of(false, true)) {
            for (List<Acl> some : chunks(added, allows)) {
                write(new AlterAcls(some, List.of()), importer);
            }
            for (List<Acl> some : chunks(changes.removed(), !allows)) {
                write(new AlterAcls(List.of(), some.stream().map(AclFilter::of).toList()), importer);
            }
        }
    }

    private static List<List<Acl>> chunks(Collection<Acl> acls, boolean allows) {
        return acls.stream()
                .filter(acl -> acl.allows() == allows)
                .gather(Gatherers.windowFixed(AT_ONCE))
                .toList();
    }

    private void write(AlterAcls request, String importer) throws InterruptedException {
        var _ = cluster.committed(cluster.kernel().metadata().alterAcls(request));
        cluster.audit(importer, Right.cluster(Operation.ALTER), AlterAcls.class, Changes.of(request));
    }
}
