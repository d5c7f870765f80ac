package io.gokafka.broker.datadir;

import io.gokafka.api.config.ConfigException;
import io.gokafka.common.file.FileErrors;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A small file in the data directory with one item per line. The items are valid only for the cluster that the file names. */
record ClusterFile(Path file, String clusterId) {
    private static final String COMMENT = "# Written by gokafka. Do not edit.";

    /** Empty if the file is missing or belongs to another cluster. Throws {@link ConfigException} if it is corrupt. */
    <T> List<T> read(Function<String, T> parser) {
        try {
            List<String> lines = Files.notExists(file) ? List.of() : Files.readAllLines(file);
            return lines.size() < 2 || !lines.get(1).equals(clusterId)
                    ? List.of()
                    : lines.stream().skip(2).map(parser).toList();
        } catch (IllegalArgumentException | CharacterCodingException e) {
            throw new ConfigException(file + " is damaged (" + e.getMessage() + "): delete the file");
        } catch (IOException e) {
            throw DiskFault.orMistake("cannot read " + file + ": " + FileErrors.explain(e), e);
        }
    }

    /** Replaces the file atomically. Durable on return. */
    void write(Stream<String> items) {
        IdentityFile.replace(
                file, Stream.concat(Stream.of(COMMENT, clusterId), items).collect(Collectors.joining("\n", "", "\n")));
    }
}
