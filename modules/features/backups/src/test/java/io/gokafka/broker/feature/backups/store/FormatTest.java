package io.gokafka.broker.feature.backups.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.api.request.Backup;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.metadata.ClusterImage.PartitionKey;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Each format must stay readable. The bytes here are never changed; a new format gets bytes of its own. */
final class FormatTest {
    private static final PartitionKey LOG = new PartitionKey(new UUID(1, 2), 0);
    private static final LogObject OBJECT = new LogObject(LOG, 3, 9, 7, -2, 36, 5, 1L << 32);
    private static final Manifest MANIFEST = new Manifest(
            new Backup("42-20261230T045000Z", 1_798_606_200_000L, 1, 36, 36, 12),
            "cluster",
            14,
            List.of(new Manifest.Topic(
                    "orders",
                    LOG.topic(),
                    3,
                    Map.of("retention.ms", "-1"),
                    List.of(new Manifest.Log(4, 9, List.of(), List.of(OBJECT))))),
            Map.of("min.insync.replicas", "2"),
            Map.of("deleted", List.of()),
            Map.of("offsets", Map.of()));
    private static final ByteBuffer BYTES = ByteBuffer.wrap(HexFormat.of()
            .parseHex("474b42500000001f29a75480022634322d3230323631323330543034353030305a80f3c4d4d8680248481800000083b0"
                    + "cf41600e636c75737465721c020c6f72646572734830303030303030302d303030302d303030312d303030302d303030"
                    + "303030303030303032060218726574656e74696f6e2e6d73042d3102081202060c0e03480a808080802002266d696e2e"
                    + "696e73796e632e7265706c696361730232020e64656c6574656400020e6f6666736574730200"));

    @Test
    void formatOneIsReadable() {
        assertEquals(Optional.of(MANIFEST), ManifestCodec.decode(BYTES));
    }

    @Test
    void formatTwoIsReadableWithItsTieredObjects() {
        String bytes =
                "474b425000000019f21905bd0424312d3230323631323330543034353030305a02020406080000004b88cc82e602631e02027448"
                        + "30303030303030302d303030302d303030312d303030302d3030303030303030303030320600020012020006020406080a0c0e100002060c0e03480a8080808020000000";
        LogObject tiered = LogObject.of(LOG, new TieredObject(0, 3, 1, 2, 3, 4, 5, 6, 7, 8, 0));
        Manifest.Log log = new Manifest.Log(0, 9, List.of(tiered), List.of(OBJECT));
        Manifest expected = new Manifest(
                new Backup("1-20261230T045000Z", 1, 1, 2, 3, 4),
                "c",
                15,
                List.of(new Manifest.Topic("t", LOG.topic(), 3, Map.of(), List.of(log))),
                Map.of(),
                Map.of(),
                Map.of());
        assertEquals(
                Optional.of(expected),
                ManifestCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))));
    }

    @Test
    void anObjectHasTheKeyAndTheHeaderOfFormatOne() {
        assertEquals(
                "logs/00000000-0000-0001-0000-000000000002/0-00000000000000000003-7-fffffffffffffffe", OBJECT.key());
        assertEquals(Optional.of(new LogObject.Name(7, -2)), LogObject.Name.of(OBJECT.key()));
        assertEquals(
                ByteBuffer.wrap(HexFormat.of()
                        .parseHex("474b4c4f0000000100000000000000010000000000000002000000000000000000000003")),
                new LogContent(LOG, 3).content());
    }

    @Test
    void everyFlippedBitAndEveryCutOfAManifestIsFound() {
        for (int bit = 0; bit < 8 * BYTES.limit(); bit++) {
            byte[] damaged = BYTES.array().clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertEquals(Optional.empty(), ManifestCodec.decode(ByteBuffer.wrap(damaged)), "bit " + bit);
            assertEquals(Optional.empty(), ManifestCodec.decode(BYTES.slice(0, bit / 8)), "length " + bit / 8);
        }
    }

    @Test
    void urlsThatMeanOneStoreAreEqualAndNoneHasASecret() {
        assertEquals("s3://bucket/prod", Archives.normalized("s3://bucket/a/../prod/"));
        assertEquals("file:///mnt/backups", Archives.normalized("file:/mnt/backups/"));
        for (String url : List.of(
                "s3://key:secret@bucket/prod",
                "s3://key:sec/ret@bucket/prod",
                "s3://bucket?secret=1",
                "/mnt/secret",
                "s3:secret")) {
            assertFalse(String.valueOf(assertThrows(IllegalArgumentException.class, () -> Archives.normalized(url), url)
                            .getMessage())
                    .contains("secret"));
        }
    }

    @Test
    void aPartialManifestWithListsHasTheBytesOfFormatThree() {
        LogObject index = LogObject.of(LOG, new TieredObject(0, 3, 1, 2, 3, 4, 5, 6, 7, 8, 64));
        LogObject list = new LogObject(
                LOG, 9, 90, 7, 11, 12, 13, 14, Optional.empty(), Optional.of(new LogObject.Listing(1, 32, 15, 16, 17)));
        Manifest manifest = new Manifest(
                new Backup("1-20261230T045000Z", 1, 1, 2, 3, 4, true),
                "c",
                16,
                List.of(new Manifest.Topic(
                        "t",
                        LOG.topic(),
                        3,
                        Map.of(),
                        List.of(new Manifest.Log(0, 90, List.of(index), List.of(OBJECT, list))))),
                Map.of(),
                Map.of(),
                Map.of(),
                List.of(new Manifest.Omission("u", "why", "0")),
                List.of("v"));
        String bytes =
                "474b42500000001ae5d40ca70624312d3230323631323330543034353030305a0202040608020000006a89f7b73302632002"
                        + "02744830303030303030302d303030302d303030312d303030302d30303030303030303030303206000200b4010202020006"
                        + "020406080a0c0e1080010400060c0e03480a80808080200402401e202212a2010e16181a1c000000020275067768790230020276";

        assertEquals(
                bytes, HexFormat.of().formatHex(ManifestCodec.encode(manifest).array()));
        assertEquals(
                Optional.of(manifest),
                ManifestCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))));
    }
}
