package io.gokafka.broker.feature.tiering.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.record.RecordBatchBuilder;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.partition.PartitionTier;
import io.gokafka.broker.tier.AbortedRange;
import io.gokafka.broker.tier.TierCodec;
import io.gokafka.broker.tier.TierList;
import io.gokafka.broker.tier.TierLog;
import io.gokafka.common.request.DescribeLeaders;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Format 1 must stay readable. The bytes here are never changed; a new format gets bytes of its own. */
final class ObjectFormatTest {
    private static final TierLog LOG = new TierLog(new UUID(1, 2), 3);
    private static final List<TierList.Term> TERMS = List.of(new TierList.Term(7, 0));
    private static final List<AbortedRange> ABORTED = List.of(new AbortedRange(11, 0, 4));

    private static Upload object() {
        ObjectBuilder builder = new ObjectBuilder();
        builder.add(RecordBatchBuilder.single(99, null, new byte[] {42}, List.of()));
        return builder.finish(LOG, 0, new PartitionTier.Cut(1, TERMS, ABORTED), 7, 5);
    }

    private static String hex(ByteBuffer bytes) {
        byte[] all = new byte[bytes.remaining()];
        bytes.duplicate().get(all);
        return HexFormat.of().formatHex(all);
    }

    private static Optional<Footer> footerIn(ByteBuffer content, TieredObject object) {
        return ObjectFormat.parse(
                content.slice(Math.toIntExact(object.bytes()), TierStore.footerBytes(object)),
                ObjectFormat.Place.of(LOG, object),
                Footer::read);
    }

    @Test
    void anObjectHasTheKeyAndTheBytesOfFormatOne() {
        Upload upload = object();
        assertEquals(
                "tiers/00000000-0000-0001-0000-000000000002/3/00000000000000000000-1-7-5-6c98440dc50abc2c",
                LOG.keyOf(upload.object()));
        assertEquals(
                "000000000000000000000039000000000252c3b76600000000000000000000000000630000000000000063ffffffffff"
                        + "ffffffffffffffffff000000010e00000001022a0002544830303030303030302d303030302d303030312d303030302d"
                        + "3030303030303030303030320600020e0a02008a01d9c6d3820f02c60102160008a0d95c260000003c474b544f",
                hex(upload.content()));
        assertEquals(
                ABORTED,
                footerIn(upload.content(), upload.object()).orElseThrow().aborted());
    }

    @Test
    void anIndexAndAListHaveTheBytesOfFormatOne() {
        List<TieredObject> objects = List.of(object().object());
        assertEquals(
                "02544830303030303030302d303030302d303030312d303030302d3030303030303030303030320600020e0c0200020e"
                        + "0ad8f0d5d0b883a298d9019a02be8cc698018a01c601c60100b497c0f400000049474b544f",
                hex(ObjectFormat.index(LOG, objects, 7, 6).content()));
        TierList list = new TierList(6, 0, 1, objects, TERMS, List.of(new DescribeLeaders.Recovery(7, 0, 98)));
        assertEquals(
                "0c00020200020e0ad8f0d5d0b883a298d9019a02be8cc698018a01c601c60100020e00020e00c401",
                HexFormat.of().formatHex(TierCodec.toBytes(list)));
    }

    @Test
    void theFooterOfAnotherPartitionIsRefused() {
        Upload other = new ObjectBuilder()
                .finish(new TierLog(LOG.topic(), 4), 0, new PartitionTier.Cut(1, TERMS, ABORTED), 7, 5);
        assertEquals(Optional.empty(), footerIn(other.content(), other.object()));
    }
}
