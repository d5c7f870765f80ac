package io.gokafka.broker.feature.group;

import io.gokafka.api.request.JoinGroup;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.RequestContext;
import io.gokafka.broker.text.Printable;
import java.lang.System.Logger.Level;

/** Logs the reasons that members give for joining and leaving (KIP-800). */
final class ReasonLog {
    private static final System.Logger LOG = System.getLogger(ReasonLog.class.getName());

    private ReasonLog() {}

    /** Logs a join or rejoin. */
    static void joins(JoinGroup request, RequestContext caller) {
        if (!request.reason().isBlank()) {
            LOG.log(
                    Level.INFO,
                    "Group {0}: member {1} at {2} is joining: {3}",
                    Printable.text(request.group()),
                    Printable.text(
                            request.memberId().isEmpty()
                                    ? request.instanceId().orElse(caller.clientId())
                                    : request.memberId()),
                    Printable.text(caller.remote()),
                    Printable.text(request.reason()));
        }
    }

    /** Logs members that have left or were removed by an operator. */
    static void left(LeaveGroup request, LeaveGroup.Result result, RequestContext caller) {
        for (int i = 0; i < request.members().size(); i++) {
            LeaveGroup.Member member = request.members().get(i);
            if (!member.reason().isBlank() && result.failures().get(i).isEmpty()) {
                LOG.log(
                        Level.INFO,
                        "Group {0}: member {1} left at the request of {2} ({3}): {4}",
                        Printable.text(request.group()),
                        Printable.text(
                                member.id().isEmpty() ? member.instanceId().orElse("") : member.id()),
                        Printable.text(caller.clientId().isEmpty() ? "a client" : caller.clientId()),
                        Printable.text(caller.remote()),
                        Printable.text(member.reason()));
            }
        }
    }
}
