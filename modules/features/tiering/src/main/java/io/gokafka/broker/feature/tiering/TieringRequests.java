package io.gokafka.broker.feature.tiering;

import io.gokafka.api.objects.ObjectStoreException;
import io.gokafka.api.request.DescribeTiering;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.ResumeTierDeletion;
import io.gokafka.broker.feature.tiering.store.BadObjectException;
import io.gokafka.broker.feature.tiering.store.TierStore;
import io.gokafka.broker.feature.tiering.sweep.SweepJob;
import io.gokafka.broker.feature.tiering.sweep.UnlistedSearch;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.decision.TieringRules;
import io.gokafka.broker.partition.TopicLog;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.request.RequestRouter;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.CheckTieringOff;
import io.gokafka.common.request.FindUnlistedObjects;
import java.time.Duration;

/** Handles tiered storage requests. Thread-safe. */
record TieringRequests(ClusterCaller cluster, TierStore store, TieringReports reports, SweepJob sweeps) {
    private static final Duration DESCRIBE_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration RESUME_TIMEOUT = Duration.ofMinutes(10);

    void addTo(RequestRouter router) {
        router.addBlocking(
                DescribeTiering.class,
                (request, client) -> cluster.kernel().leader().isBroker(client)
                        ? reports.here(request)
                        : reports.everywhere(request, DESCRIBE_TIMEOUT));
        router.addBlocking(
                ResumeTierDeletion.class,
                (request, client) ->
                        cluster.changeOnLeader(request, client, RESUME_TIMEOUT, _ -> withStore(_ -> sweeps.resume())));
        router.addBlocking(
                FindUnlistedObjects.class,
                (request, _) -> withStore(_ -> new UnlistedSearch(store, hosted(request)).run(request)));
        router.addBlocking(
                CheckTieringOff.class,
                (request, _) -> new CheckTieringOff.Result(cluster.confirmedImage()
                        .topic(request.topicId())
                        .filter(topic -> TieringRules.of(topic.configs()).deletesRemote())
                        .isPresent()));
    }

    private TopicLog hosted(FindUnlistedObjects request) {
        if (cluster.kernel()
                        .hosted()
                        .find(new ClusterImage.PartitionKey(request.topicId(), request.partition()))
                        .orElse(null)
                instanceof TopicLog partition) {
            return partition;
        }
        throw new RequestException(
                ErrorCode.NO_LEADER, "broker " + cluster.kernel().self() + " does not host a replica of the partition");
    }

    private static <R> R withStore(ClusterCaller.Attempt<R> work) throws InterruptedException {
        try {
            return work.run(Duration.ZERO);
        } catch (ObjectStoreException | BadObjectException e) {
            throw new RequestException(
                    ErrorCode.OBJECT_STORE_FAILED, Printable.message(String.valueOf(e.getMessage())));
        }
    }
}
