package io.gokafka.broker.feature.tiering;

import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Right;
import io.gokafka.broker.security.access.Caller;
import io.gokafka.broker.security.access.FeatureRules;
import io.gokafka.common.request.CheckTieringOff;
import io.gokafka.common.request.FindUnlistedObjects;
import java.util.List;
import java.util.regex.Pattern;

/** The permissions that tiered storage requests require. */
final class TieringPermissions {
    private static final Right DESCRIBE = Right.cluster(Operation.DESCRIBE);

    private static final Pattern PARTITION = Pattern.compile("(?<=partition )([\\w.-]+)-\\d+");

    private TieringPermissions() {}

    static void addTo(FeatureRules rules) {
        rules.add(
                DescribeTiering.class,
                (r, who) -> who.needs(r.topic().isEmpty() ? DESCRIBE : Right.topic(Operation.DESCRIBE, r.topic()))
                        .ask(r)
                        .thenApply(all -> visible(all, who)));
        rules.add(
                ResumeTierDeletion.class,
                (r, who) -> who.change(Right.cluster(Operation.ALTER), r, "the deletion of tiered objects"));
        rules.add(FindUnlistedObjects.class, (r, who) -> who.mustBeBroker().ask(r));
        rules.add(CheckTieringOff.class, (r, who) -> who.mustBeBroker().ask(r));
    }

    /** Problem descriptions reveal the store and the brokers. */
    private static DescribeTiering.Result visible(DescribeTiering.Result all, Caller who) {
        boolean seesCluster = who.has(DESCRIBE);
        return new DescribeTiering.Result(
                all.partitions().stream()
                        .filter(each -> who.sees(each.topic()))
                        .map(each -> seesCluster || each.problem().isEmpty() ? each : withoutReason(each))
                        .toList(),
                seesCluster
                        ? all.attention().stream()
                                .map(each -> withoutHiddenTopics(each, who))
                                .toList()
                        : List.of());
    }

    private static String withoutHiddenTopics(String sentence, Caller who) {
        return PARTITION.matcher(sentence).replaceAll(name -> who.sees(name.group(1)) ? name.group() : "(hidden)");
    }

    private static DescribeTiering.Partition withoutReason(DescribeTiering.Partition each) {
        return new DescribeTiering.Partition(
                each.topic(),
                each.partition(),
                each.localStartOffset(),
                each.tieredEndOffset(),
                each.localBytes(),
                each.remoteBytes(),
                each.pendingBytes(),
                each.lagMillis(),
                "the object store is failing; seeing the cause requires describe permission on the cluster");
    }
}
