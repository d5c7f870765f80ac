package io.gokafka.api.source;

/** Why a source did not give what was asked. The message says what was wrong and what to do, and holds no secret. */
public abstract sealed class SourceException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private SourceException(String message) {
        super(message);
    }

    /** The source is unreachable, slow, or between two leaders. Nothing follows from this failure: ask again later. */
    public static final class NoAnswer extends SourceException {
        private static final long serialVersionUID = 1L;

        /** Creates one with a message for the operator. */
        public NoAnswer(String message) {
            super(message);
        }
    }

    /** The source has answered with "no". The answer stays the same until somebody changes the source or the link. */
    public static final class Refused extends SourceException {
        private static final long serialVersionUID = 1L;

        private final Reason reason;

        /** Creates one with a message for the operator. */
        public Refused(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }

        /** The kind of refusal. */
        public Reason reason() {
            return reason;
        }
    }

    /** The kinds of refusal. */
    public enum Reason {
        /** The password, the mechanism or a certificate was not accepted. */
        LOGIN,
        /** The link's user lacks a right at the source. */
        RIGHTS,
        /** The source has no such topic or partition. A broker that has just started may say so wrongly, so ask again later. */
        MISSING,
        /** The source is too old, speaks another protocol, or has sent what cannot be read. */
        UNSUPPORTED
    }
}
