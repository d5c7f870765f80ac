package io.gokafka.broker.feature.management.console;

import io.gokafka.broker.peer.PeerRequest;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.util.HashSet;
import java.util.Set;

/**
 * Validates a console session token with the broker that issued it.
 *
 * @param digest the token's SHA-256, in hexadecimal
 * @param logsOut whether this request ends the session
 */
public record CheckConsoleSession(String digest, boolean logsOut) {
    private static final PeerRequest.Codec<CheckConsoleSession> REQUEST = new PeerRequest.Codec<>(
            (request, out) -> {
                out.writeUTF(request.digest());
                out.writeBoolean(request.logsOut());
            },
            in -> new CheckConsoleSession(in.readUTF(), in.readBoolean()));

    /** The request's name and wire format. */
    public static final PeerRequest<CheckConsoleSession, Result> KIND = new PeerRequest<>(
            "management.check-session-with-groups",
            REQUEST,
            new PeerRequest.Codec<>(
                    CheckConsoleSession::writeAll,
                    in -> new Result(in.readUTF(), in.readBoolean(), in.readBoolean(), readGroups(in))));

    /** A session, as {@link io.gokafka.api.security.Session} describes it. The user is empty when the session has ended. */
    public record Result(String user, boolean byCertificate, boolean asBroker, Set<String> groups) {}

    private static void writeAll(Result session, DataOutput out) throws IOException {
        out.writeUTF(session.user());
        out.writeBoolean(session.byCertificate());
        out.writeBoolean(session.asBroker());
        out.writeInt(session.groups().size());
        for (String group : session.groups()) {
            out.writeUTF(group);
        }
    }

    private static Set<String> readGroups(DataInput in) throws IOException {
        Set<String> groups = new HashSet<>();
        for (int left = in.readInt(); left > 0; left--) {
            groups.add(in.readUTF());
        }
        return Set.copyOf(groups);
    }
}
