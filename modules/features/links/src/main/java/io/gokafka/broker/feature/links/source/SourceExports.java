package io.gokafka.broker.feature.links.source;

import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.transfer.PortableState;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads what a gokafka source exports. The methods block and throw {@link SourceException}. */
public final class SourceExports {
    private SourceExports() {}

    /** A part of a feature's state; empty if the source does not export it. */
    public static <S> Optional<S> read(Source source, PortableState<S> state, String part) throws InterruptedException {
        Optional<byte[]> first = source.export(state.kind(), part);
        if (first.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(state.read(
                    part,
                    name -> name.equals(part)
                            ? first.get()
                            : source.export(state.kind(), name)
                                    .orElseThrow(() -> new SourceException.NoAnswer(
                                            "the source's brokers are running different versions"))));
        } catch (SourceException | RequestException e) {
            throw e;
        } catch (RuntimeException e) {
            throw new SourceException.Refused(
                    SourceException.Reason.UNSUPPORTED,
                    "cannot read the source's " + state.kind() + " (" + e + "): upgrade this cluster");
        }
    }

    /** Whether the source has a schema registry that a link can read. */
    public static boolean hasRegistry(Source source) {
        return source instanceof SourceWithRegistry || revision(source).isPresent();
    }

    /**
     * Whether an earlier read has all of the source registry's schemas. Takes one small request.
     *
     * @param revision the revision of that read; empty if no registry was read
     */
    public static boolean hasSchemasOf(Source source, Optional<String> revision) {
        return source instanceof SourceWithRegistry named
                ? revision.filter(named.registry()::hasNoIdAfter).isPresent()
                : revision(source).equals(revision);
    }

    private static Optional<String> revision(Source source) {
        return source.export(RegistryContent.KIND, RegistryContent.REVISION)
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }
}
