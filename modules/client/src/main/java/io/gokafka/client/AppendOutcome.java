package io.gokafka.client;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;

/** The outcome of an attempt to append a batch. */
sealed interface AppendOutcome {
    /**
     * The batch is in the log.
     *
     * @param baseOffset the offset of its first record; -1 if unknown
     * @param appendTime the timestamp that the broker assigned; -1 if it kept the records' own
     */
    record Appended(long baseOffset, long appendTime) implements AppendOutcome {}

    /**
     * The attempt failed.
     *
     * @param why the failure
     * @param uncertain whether the batch may nevertheless be in the log, now or later
     */
    record Failed(Failure why, boolean uncertain) implements AppendOutcome {
        static Failed definite(Failure why) {
            return new Failed(why, false);
        }

        /** A broker can return {@code UNAVAILABLE} too, so only the transport's own message counts. */
        boolean wasNeverSent() {
            return why.code() == ErrorCode.UNAVAILABLE && why.message().contains("; the request was not sent");
        }
    }
}
