package io.gokafka.search;

import io.gokafka.consensus.jgroups.LibraryMessages;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jgroups.Message;
import org.jgroups.util.ByteArray;
import org.jgroups.util.Util;

/** A message of JGroups-raft or of its guards, as JGroups serialises it. */
record LibraryPayload(Kind kind, ByteBuffer bytes) implements Payload {
    static LibraryPayload of(Kind kind, Message message) {
        try {
            ByteArray array = Util.messageToBuffer(message);
            return new LibraryPayload(kind, ByteBuffer.wrap(Arrays.copyOf(array.getArray(), array.getLength())));
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** A new copy. */
    Message read() {
        try {
            return Util.messageFromBuffer(bytes.array(), bytes.arrayOffset(), bytes.limit());
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public String words() {
        return LibraryMessages.describe(read()).replaceAll("[0-9a-f-]{36}\\(raft-id=(\\w)\\)", "$1");
    }
}
