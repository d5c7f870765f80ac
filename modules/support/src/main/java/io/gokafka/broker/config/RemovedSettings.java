package io.gokafka.broker.config;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Explains what replaces a setting that an earlier release had. */
final class RemovedSettings {
    /** Longest first, because in an environment variable the first also starts with the second. */
    private static final List<String> CONSENSUS_PREFIXES = List.of("consensus.jgroups-raft.", "consensus.jgroups.");

    private static final Map<String, String> WITHOUT_REPLACEMENT = Map.of(
            "grpc-hide-subject-acls",
            "subject ACLs are always listed",
            "storage.rocksdb.min-blob",
            "the legacy RocksDB layout is converted at startup");

    private RemovedSettings() {}

    /**
     * The error message for an unknown name, if it is that of a removed setting.
     *
     * @param spelling converts a setting's name to the form that its source uses
     * @param known all current names in that form
     */
    static Optional<String> message(
            String name, String origin, UnaryOperator<String> spelling, Collection<String> known) {
        Optional<String> replacement = CONSENSUS_PREFIXES.stream()
                .map(spelling)
                .filter(name::startsWith)
                .map(prefix -> spelling.apply("consensus.") + name.substring(prefix.length()))
                .filter(known::contains)
                .findFirst()
                .map(current -> "use '" + current + "' instead");
        return replacement
                .or(() -> WITHOUT_REPLACEMENT.entrySet().stream()
                        .filter(removed -> spelling.apply(removed.getKey()).equals(name))
                        .map(removed -> "delete it, because " + removed.getValue())
                        .findFirst())
                .map(advice -> "setting '" + name + "' (" + origin + ") was removed; " + advice);
    }
}
