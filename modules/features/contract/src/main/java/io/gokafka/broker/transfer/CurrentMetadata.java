package io.gokafka.broker.transfer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.ExportState;
import io.gokafka.api.request.RequestContext;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.codec.ByteReader;
import io.gokafka.broker.codec.ByteWriter;
import io.gokafka.broker.request.ClusterCaller;
import java.time.Duration;

/**
 * Catches this broker up with the metadata before another cluster reads from it. That cluster could otherwise copy a revoked ACL or miss a
 * new partition. Thread-safe; blocks.
 */
record CurrentMetadata(ClusterCaller cluster) {
    /** Applies once to finding a leader and once to catching up. It leaves a rejected link time to try another broker. */
    private static final Duration WAIT = Duration.ofSeconds(3);

    /** Handles the kind {@link ExportState#METADATA}. Another broker gets the committed index, and a client gets no data. */
    byte[] export(RequestContext reader) throws InterruptedException {
        if (cluster.kernel().leader().isBroker(reader)) {
            return new ByteWriter().number(confirmedHere()).toBytes();
        }
        await();
        return new byte[0];
    }

    /** Returns once the image includes everything committed before the call, or throws {@link RequestException}. */
    void await() throws InterruptedException {
        long index = ClusterCaller.retry(WAIT, WAIT.dividedBy(30), ClusterCaller.NOT_DONE, _ -> confirmedByLeader());
        cluster.awaitMetadata(index, WAIT);
    }

    private long confirmedByLeader() throws InterruptedException {
        BrokerId leader = cluster.kernel()
                .metadata()
                .leader()
                .orElseThrow(() -> new RequestException(ErrorCode.NO_LEADER, "there is no metadata leader"));
        return leader.equals(cluster.kernel().self())
                ? confirmedHere()
                : new ByteReader(cluster.ask(leader, new ExportState(ExportState.METADATA, PortableState.WHOLE))
                                .data())
                        .number();
    }

    private long confirmedHere() throws InterruptedException {
        return cluster.await(cluster.kernel().metadata().confirmedIndex(), WAIT);
    }
}
