package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.AlterQuotas;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import io.gokafka.api.security.Right;
import io.gokafka.api.security.SecurityMode;
import io.gokafka.api.source.Source;
import io.gokafka.broker.metadata.ClusterMetadata;
import io.gokafka.broker.metadata.ClusterRecord.LinkSet;
import io.gokafka.broker.request.KernelServices;
import io.gokafka.broker.security.access.Asker;
import io.gokafka.broker.security.access.Changes;
import io.gokafka.broker.security.audit.ChangeKind;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** Adds the source's ACLs and quotas here, and writes each into the audit log. For the metadata's leader. */
record AccessCopier(ClusterCalls cluster) {
    private static final int ACLS_AT_ONCE = 1_000;

    /**
     * Copies once.
     *
     * @return why the ACLs are not copied; empty when they are
     * @throws SourceException of the source
     * @throws RequestException of this cluster
     */
    String copy(LinkSet link, Source source) throws InterruptedException {
        SecurityMode mode = cluster.kernel().security().authorizer().mode();
        AccessPlan plan =
                AccessPlan.of(source.access(), link.scope(), cluster.image().security(), mode);
        ClusterMetadata metadata = cluster.kernel().metadata();
        for (List<Acl> some :
                plan.acls().stream().gather(Gatherers.windowFixed(ACLS_AT_ONCE)).toList()) {
            AlterAcls request = new AlterAcls(some, List.of());
            var _ = ClusterCalls.committed(metadata.alterAcls(request));
            audit(link, Operation.ALTER, request);
        }
        for (Map.Entry<QuotaEntity, Map<QuotaType, Double>> quota :
                plan.quotas().entrySet()) {
            AlterQuotas request = new AlterQuotas(quota.getKey(), quota.getValue(), List.of(), false);
            var _ = ClusterCalls.committed(metadata.alterQuotas(request));
            audit(link, Operation.ALTER_CONFIGS, request);
        }
        return String.join(" ", plan.obstacles());
    }

    private void audit(LinkSet link, Operation operation, Request<?> request) {
        KernelServices kernel = cluster.kernel();
        RequestContext context = new RequestContext("link " + link.name(), "local");
        new Asker(context, request.getClass().getSimpleName(), kernel.security().authorizer(), kernel.router())
                .record(Right.cluster(operation), Changes.of(request), ChangeKind.ADMIN);
    }
}
