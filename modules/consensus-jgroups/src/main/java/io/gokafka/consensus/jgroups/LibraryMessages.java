package io.gokafka.consensus.jgroups;

import io.gokafka.consensus.stack.RpcHeader;
import java.util.StringJoiner;
import org.jgroups.Header;
import org.jgroups.Message;

/** What a transport needs to know about the messages of a {@link LibraryReplica}. */
public final class LibraryMessages {
    private LibraryMessages() {}

    /** Registers the library's headers with JGroups. Must be called before the first message can arrive. */
    public static void register() {
        RpcHeader.register(() -> {
            GuardedRaft.registerHeaders();
            GuardedElection.registerHeaders();
        });
    }

    /** The library's header and the plugin's note, for traces. */
    public static String describe(Message message) {
        StringJoiner text = new StringJoiner(", ");
        for (short protocol : new short[] {GuardedRaft.ID, GuardedElection.ID}) {
            Header header = message.getHeader(protocol);
            if (header != null) {
                text.add(header.toString());
            }
        }
        Note.of(message).ifPresent(note -> text.add(note.toString()));
        return message.getLength() == 0 ? text.toString() : text + ", " + message.getLength() + " bytes";
    }
}
