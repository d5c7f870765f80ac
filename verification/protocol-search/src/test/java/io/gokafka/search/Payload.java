package io.gokafka.search;

/** A message of either engine. Equal messages are equal objects. */
interface Payload {
    /** The kinds that scenarios and the model tell apart. */
    enum Kind {
        PRE_VOTE_REQUEST,
        PRE_VOTE,
        VOTE_REQUEST,
        VOTE,
        ELECTED,
        APPEND,
        OTHER;

        /** Whether the receiver may give up its leader to answer. */
        boolean asksForVote() {
            return this == PRE_VOTE_REQUEST || this == VOTE_REQUEST;
        }
    }

    Kind kind();

    /** For a trace. */
    String words();
}
