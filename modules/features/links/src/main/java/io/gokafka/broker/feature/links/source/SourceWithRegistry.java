package io.gokafka.broker.feature.links.source;

import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceAccess;
import io.gokafka.api.source.SourceGroups;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceTopics;
import java.util.Optional;

/** A source together with the separate schema registry that the link specifies by URL. Thread-safe. */
public record SourceWithRegistry(Source cluster, RestRegistry registry) implements Source {
    @Override
    public SourceLogs logs() {
        return cluster.logs();
    }

    @Override
    public SourceTopics topics() {
        return cluster.topics();
    }

    @Override
    public SourceGroups groups() {
        return cluster.groups();
    }

    @Override
    public SourceAccess access() {
        return cluster.access();
    }

    @Override
    public Optional<byte[]> export(String kind, String part) {
        return cluster.export(kind, part);
    }

    @Override
    public void close() {
        registry.close();
        cluster.close();
    }
}
