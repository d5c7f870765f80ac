package io.gokafka.search;

import io.gokafka.api.LogId;
import io.gokafka.api.config.Settings;
import io.gokafka.api.storage.LogConfig;
import io.gokafka.api.storage.ReplicaStore;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.Vote;
import io.gokafka.tck.storage.InMemoryStorageProvider;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;

/**
 * What a replica finds at its start.
 *
 * @param mayBeNew whether the broker lets the replica help to begin the group
 */
record Disk(Vote vote, List<Entry> log, boolean mayBeNew) {
    private static final StorageContext CONTEXT =
            new StorageContext(Path.of("search"), Settings.defaults(), Clock.systemUTC());
    static final LogId GROUP = new LogId("g");

    static Disk empty(boolean mayBeNew) {
        return new Disk(Vote.NONE, List.of(), mayBeNew);
    }

    ReplicaStore open() {
        ReplicaStore store = new InMemoryStorageProvider().open(CONTEXT).open(GROUP, LogConfig.DEFAULT);
        store.votes().store(vote);
        store.log()
                .append(1, log.stream().map(entry -> Entry.copy(entry.bytes())).toList());
        store.log().sync();
        return store;
    }
}
