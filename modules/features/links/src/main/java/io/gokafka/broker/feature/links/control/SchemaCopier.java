package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.source.Source;
import io.gokafka.api.source.SourceException;
import io.gokafka.broker.feature.contract.RegistryContent;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.feature.links.source.SourceExports;
import io.gokafka.broker.feature.links.source.SourceWithRegistry;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.PortableState;
import io.gokafka.common.request.SyncLinkSchemas;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Copies the schemas from one link's source. It has its own connection, so records that are waiting for a schema do not also wait for the
 * link's groups.
 *
 * <p>Threading: thread-safe; one sync runs at a time.
 */
final class SchemaCopier implements AutoCloseable {
    /**
     * Marks a link whose schemas were once free of conflicts. A link created before schemas were mirrored may have had a conflict from the
     * start, and keeps running.
     */
    static final String GUARDED = "guarded";

    /** The kind of that mark. */
    static final String MARKS = "link";

    /** An unchanged registry is read again after this multiple of the time that its last read took. */
    private static final int REST = 20;

    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(20);

    /** {@code revision} is empty if no registry was read. */
    record Copied(LinkSet link, Optional<String> revision, List<Finding> findings, int versions) {}

    private final LinkContext parts;
    private final SourceConnection source;
    private final ReentrantLock lock = new ReentrantLock(true);
    private volatile @Nullable Copied last;
    private long dueAt;

    SchemaCopier(LinkContext parts) {
        this.parts = parts;
        this.source = new SourceConnection(parts.sources());
    }

    /** Reads and imports a source's registry, adding the findings to the round. Returns the revision that was read. */
    static Optional<String> copy(ImportRound round, Source source) throws InterruptedException {
        if (!round.knows(RegistryContent.class)) {
            return Optional.empty();
        }
        Optional<RegistryContent> content = Optional.empty();
        if (round.scope().skipsSchemas()) {
            round.add(Finding.of(Finding.Kind.NOTE, "Schemas are not copied because of --no-schemas", ""));
        } else {
            content = source instanceof SourceWithRegistry named
                    ? Optional.of(named.registry().read())
                    : round.exported(source, RegistryContent.class, PortableState.WHOLE);
            if (content.isEmpty()) {
                round.add(Finding.of(
                        Finding.Kind.NOTE,
                        "Schemas are not copied. If the source has a schema registry, specify it with --registry URL",
                        ""));
            }
        }
        round.importPart(RegistryContent.class, PortableState.WHOLE, content.orElse(RegistryContent.UNKNOWN));
        return content.map(RegistryContent::revision);
    }

    /** Copies the schemas. A periodic round skips a registry that was read recently and shows no change. */
    Copied sync(LinkSet link, ImportRound.Mode mode) throws InterruptedException {
        if (!lock.tryLock(LOCK_TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)) {
            throw new RequestException(ErrorCode.UNAVAILABLE, "the source's schemas are still being copied");
        }
        try {
            Copied before = last;
            boolean isRecent = before != null
                    && mode == ImportRound.Mode.FOLLOW
                    && before.link().equals(link)
                    && parts.nanos().getAsLong() - dueAt < 0;
            return before != null && isRecent && isUnchanged(before) ? before : read(link, mode);
        } finally {
            lock.unlock();
        }
    }

    private boolean isUnchanged(Copied before) throws InterruptedException {
        try {
            return before.findings().stream().noneMatch(finding -> finding.kind() == Finding.Kind.FAILED)
                    && source.read(before.link(), open -> SourceExports.hasSchemasOf(open, before.revision()));
        } catch (SourceException e) {
            return false;
        }
    }

    private Copied read(LinkSet link, ImportRound.Mode mode) throws InterruptedException {
        long began = parts.nanos().getAsLong();
        ImportRound round = new ImportRound(parts, link, Map.of(), mode);
        List<String> revision = new ArrayList<>();
        var _ = round.attempt(
                "schemas", () -> source.read(link, open -> copy(round, open)).ifPresent(revision::add));
        Copied copied = new Copied(
                link,
                revision.stream().findFirst(),
                round.findings(),
                round.tally(RegistryContent.class).entries());
        if (mode != ImportRound.Mode.COMPARE) {
            if (!revision.isEmpty() && copied.findings().stream().noneMatch(Findings::isMissing)) {
                new LinkMarks(parts.cluster(), link.id(), MARKS).change(List.of(GUARDED), List.of());
            }
            long now = parts.nanos().getAsLong();
            dueAt = now
                    + Math.clamp(REST * (now - began), 0, Duration.ofMinutes(5).toNanos());
            last = copied;
        }
        return copied;
    }

    /** See {@link SyncLinkSchemas}. */
    String confirm(LinkSet link) throws InterruptedException {
        Copied copied = sync(link, ImportRound.Mode.FOLLOW);
        boolean isGuarded =
                LinksImage.of(parts.cluster().image()).marks(link.id(), MARKS).contains(GUARDED);
        boolean isUnread = copied.revision().isEmpty();
        List<String> why = Findings.sentences(
                copied.findings(),
                finding -> finding.kind() == Finding.Kind.FAILED
                        || (isGuarded
                                && (finding.kind() == Finding.Kind.OBSTACLE
                                        || (isUnread && Findings.isMissing(finding)))),
                1);
        if (!why.isEmpty()) {
            throw new RequestException(ErrorCode.UNAVAILABLE, why.getFirst());
        }
        return copied.revision().orElse("");
    }

    /** The findings of the last sync. Does not block. */
    List<Finding> findings() {
        Copied known = last;
        return known == null ? List.of() : known.findings();
    }

    @Override
    public void close() {
        source.close();
    }
}
