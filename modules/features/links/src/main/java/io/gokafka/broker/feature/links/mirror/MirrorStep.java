package io.gokafka.broker.feature.links.mirror;

import io.gokafka.broker.partition.state.CopyNote;
import io.gokafka.broker.partition.write.CopiedBatch;
import io.gokafka.broker.partition.write.CopySession;

/** One change to a mirror partition's log. */
sealed interface MirrorStep {
    /** Applies the change. */
    void applyTo(CopySession session) throws InterruptedException;

    /** The number of source bytes that the step holds. */
    default int bytes() {
        return 0;
    }

    /** Appends a batch from the source. */
    record Append(CopiedBatch batch) implements MirrorStep {
        @Override
        public void applyTo(CopySession session) {
            session.append(batch);
        }

        @Override
        public int bytes() {
            return batch.sizeInBytes();
        }
    }

    /** Fills the log with holes up to an offset. */
    record SkipTo(long offset) implements MirrorStep {
        @Override
        public void applyTo(CopySession session) {
            session.skipTo(offset);
        }
    }

    /** Writes a note. */
    record Note(CopyNote note) implements MirrorStep {
        @Override
        public void applyTo(CopySession session) throws InterruptedException {
            session.note(note);
        }
    }

    /** Advances the log start offset. */
    record StartAt(long offset) implements MirrorStep {
        @Override
        public void applyTo(CopySession session) throws InterruptedException {
            session.startAt(offset);
        }
    }
}
