package io.gokafka.distribution.upgrades;

import java.nio.file.Path;
import java.util.List;

/**
 * The stored clusters of three brokers. Each release has one with its default consensus, in which node1 has the default storage. Up to
 * format 3, {@code rocksdb} means the legacy layout.
 */
enum ClusterSample {
    FORMAT_1(Release.FORMAT_1, 11_500, "jgroups", "file rocksdb file"),
    FORMAT_2(Release.FORMAT_2, 11_520, "jgroups", "file file rocksdb"),
    FORMAT_3(Release.FORMAT_3, 11_540, "jgroups", "file file file"),
    FORMAT_3_RAFT(Release.FORMAT_3, 11_560, "jgroups-raft", "rocksdb rocksdb rocksdb"),
    FORMAT_4(Release.FORMAT_4, 11_580, "jgroups", "file rocksdb file"),
    FORMAT_5(Release.FORMAT_5, 11_600, "jgroups", "rocksdb rocksdb rocksdb"),
    FORMAT_6(Release.FORMAT_6, 11_620, "jgroups", "rocksdb rocksdb rocksdb"),
    FORMAT_6_RAFT(Release.FORMAT_6, 11_640, "jgroups-raft", "rocksdb rocksdb file"),
    FORMAT_7(Release.FORMAT_7, 11_660, "jgroups-raft", "rocksdb rocksdb rocksdb"),
    FORMAT_8(Release.FORMAT_8, 11_680, "jgroups-raft", "rocksdb rocksdb file");

    final Release release;

    /** The start of the sample's {@link RecordedPorts}. It is part of the stored data, so it cannot change. */
    final int firstPort;

    final String consensus;
    private final String storages;

    ClusterSample(Release release, int firstPort, String consensus, String storages) {
        this.release = release;
        this.firstPort = firstPort;
        this.consensus = consensus;
        this.storages = storages;
    }

    /** The storage engine of each broker. */
    List<String> storages() {
        return List.of(storages.split(" "));
    }

    Path archive() {
        return release.archive("three-brokers", consensus);
    }
}
