package io.gokafka.distribution.released;

import io.gokafka.api.stability.Internal;
import java.util.Set;
import java.util.regex.Pattern;

/** The Java types that programs may rely on: the client, the test broker, the plugin interfaces and contracts, and what the manual shows. */
final class SupportedTypes {
    private static final Pattern BY_PACKAGE = Pattern.compile(
            "(client|test)\\.[A-Z]\\w*|api\\.(config|consensus|objects|schema|source|storage|transport)\\..*|tck\\..*Contract");

    /** Other types that the manual or an example shows. */
    private static final Set<String> SHOWN = Set.of(
            "api.BrokerId",
            "api.HostPort",
            "api.LogId",
            "api.TopicPartition",
            "api.record.Compression",
            "api.record.DeadLetter",
            "api.record.Header",
            "api.record.Hole",
            "api.record.RawRecord",
            "api.record.RawRecords",
            "api.record.Record",
            "api.record.RecordBatch",
            "api.record.ScheduledRecords",
            "api.record.VotersEntry",
            "api.request.ErrorCode",
            "api.request.Isolation",
            "api.request.RequestException",
            "api.request.Requests",
            "tck.consensus.BareConsensusProvider",
            "tck.source.SourceCluster",
            "tck.storage.InMemoryStorageProvider");

    private SupportedTypes() {}

    static boolean includes(Class<?> type) {
        String name = JavaSignatures.name(type.getNestHost());
        return !type.getNestHost().isAnnotationPresent(Internal.class)
                && (BY_PACKAGE.matcher(name).matches() || SHOWN.contains(name));
    }
}
