package io.gokafka.broker.feature.backups.create;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.backups.store.LogObject;
import io.gokafka.broker.feature.backups.store.StoreChecks;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import io.gokafka.common.request.ListTieredObjects;
import io.gokafka.common.request.UploadLog;
import java.util.List;
import java.util.UUID;

/** The brokers that pinned the logs for one attempt. Thread-safe; the methods block and throw {@code RequestException}. */
interface LogLeaders {
    /** See {@link ListTieredObjects}. */
    List<TieredObject> tiered(BrokerId leader, PartitionKey log, long from) throws InterruptedException;

    /** See {@link UploadLog}. */
    LogObject upload(BrokerId leader, PartitionKey log, long from) throws InterruptedException;

    /** Sends the requests for as long as this broker is the metadata leader in this term. */
    record OfCluster(BackupContext parts, UUID attempt, long term) implements LogLeaders {
        @Override
        public List<TieredObject> tiered(BrokerId leader, PartitionKey log, long from) throws InterruptedException {
            return ask(leader, new ListTieredObjects(attempt, log.topic(), log.partition(), from, true))
                    .objects();
        }

        @Override
        public LogObject upload(BrokerId leader, PartitionKey log, long from) throws InterruptedException {
            UploadLog.Result object = ask(leader, new UploadLog(attempt, log.topic(), log.partition(), from, term));
            return new LogObject(
                    log, from, object.end(), term, object.id(), object.size(), object.checksum(), object.fingerprint());
        }

        private <R extends Response> R ask(BrokerId broker, Request<R> request) throws InterruptedException {
            parts.requireLeadIn(term);
            return parts.cluster().askWhileReachable(broker, request, StoreChecks.STORE_TIMEOUT);
        }
    }
}
