package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.request.VerifyCopy;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.feature.links.mirror.MirrorComparison;
import io.gokafka.broker.feature.links.mirror.MirrorPartitions;
import io.gokafka.broker.feature.links.mirror.MirrorProgress;
import io.gokafka.broker.feature.links.mirror.MirrorStop;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.partition.state.CopyHistory;
import io.gokafka.broker.request.Kernel;
import io.gokafka.broker.text.Printable;
import io.gokafka.common.request.DescribeCopies;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/** Handles requests about the mirror partitions that this broker leads. Thread-safe. */
record LocalMirrors(Kernel kernel, MirrorPartitions mirrors) {
    /** A healthy source reports an idle partition's end offset several times a second. */
    private static final Duration SILENCE = Duration.ofSeconds(30);

    DescribeCopies.Result describe() {
        return new DescribeCopies.Result(LinksImage.of(kernel.metadata().image()).links().values().stream()
                .flatMap(link -> mirrors.progress(link.id()).stream().map(each -> status(each, link.isPaused())))
                .toList());
    }

    private static CopyStatus status(MirrorProgress progress, boolean isPaused) {
        Optional<String> failure = progress.lastError()
                .or(() -> progress.source()
                        .filter(source -> source.age().compareTo(SILENCE) > 0)
                        .map(source -> "the source has not responded for "
                                + source.age().toSeconds() + " s"))
                .filter(_ -> !isPaused);
        CopyStatus.State state = CopyStatus.State.COPYING;
        String problem = "";
        if (progress.promotion().isPresent()) {
            state = CopyStatus.State.PROMOTED;
        } else if (progress.stop().isPresent()) {
            state = CopyStatus.State.STOPPED;
            problem = progress.stop().get().message();
        } else if (failure.isPresent()) {
            state = CopyStatus.State.FAILING;
            problem = failure.get();
        }
        return new CopyStatus(
                progress.topic(),
                progress.partition(),
                state,
                progress.promotion().map(CopyHistory.Seal::endOffset).orElse(progress.endOffset()),
                progress.source().stream()
                        .mapToLong(MirrorProgress.SourceOffsets::endOffset)
                        .findFirst(),
                progress.promotion().map(seal -> seal.abortedTransactions() > 0).orElse(progress.hasOpenTransaction()),
                progress.copiedBytes(),
                Printable.message(problem),
                progress.stop().map(MirrorStop::gapEnd).orElse(OptionalLong.empty()));
    }

    VerifyCopy.Result verify(VerifyCopy request) throws InterruptedException {
        ClusterImage.Topic topic = kernel.metadata()
                .image()
                .topic(request.topic())
                .orElseThrow(() -> new RequestException(
                        ErrorCode.UNKNOWN_TOPIC, "topic '" + Printable.text(request.topic()) + "' does not exist"));
        if (request.partition() < 0 || request.partition() >= topic.partitionCount()) {
            throw new RequestException(
                    ErrorCode.UNKNOWN_PARTITION,
                    "partition " + request.partition() + " does not exist; topic '" + topic.name() + "' has "
                            + LinkErrors.plural(topic.partitionCount(), "partition"));
        }
        if (request.from() < 0) {
            throw LinkErrors.invalid("the first offset to compare must be at least 0, not " + request.from());
        }
        MirrorComparison step = mirrors.verify(topic.id(), request.partition(), request.from());
        return new VerifyCopy.Result(
                step.nextOffset(),
                step.isDone(),
                step.batches(),
                step.bytes(),
                step.compactedRecords(),
                step.difference());
    }
}
