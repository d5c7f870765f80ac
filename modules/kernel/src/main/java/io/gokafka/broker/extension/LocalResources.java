package io.gokafka.broker.extension;

import io.gokafka.api.source.SourceProvider;
import java.nio.file.Path;
import java.util.function.Function;

/**
 * What this broker has on its machine. The kernel provides it to the features.
 *
 * @param dataDirectory a feature may keep files in a folder of its own below it
 * @param sources finds a source plugin by name, or throws a {@code ConfigException} that lists the installed ones; for any thread
 */
public record LocalResources(Path dataDirectory, Function<String, SourceProvider> sources) {}
