package io.gokafka.cli.command.groups;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "NAME",
        summary = "remove a member from a group",
        examples = "gokafka groups remove-member billing --instance billing-2",
        details = "A member that is still running may rejoin.")
public final class GroupsRemoveMemberCommand extends ClientCommand {
    @Parameter(names = "--member", order = 1, placeholder = "ID", description = "ID of the member to remove")
    private @Nullable String member;

    @Parameter(
            names = "--instance",
            order = 2,
            placeholder = "NAME",
            description = "Instance ID of the static member to remove (group.instance.id)")
    private @Nullable String instance;

    @Parameter(
            names = "--reason",
            order = 3,
            placeholder = "TEXT",
            description = "Reason to record in the broker's log")
    private String reason = "removed by gokafka groups remove-member";

    @Override
    public ExitCode run(Invocation invocation) {
        String group = invocation.plain().last("NAME");
        String id = member == null ? "" : member;
        String name = instance == null ? "" : instance;
        if (id.isEmpty() == name.isEmpty()) {
            throw CliException.usage(
                    id.isEmpty()
                            ? "specify the member to remove with --member ID or --instance NAME; see 'gokafka groups describe'"
                            : "--member and --instance are mutually exclusive");
        }
        Optional<String> staticName = name.isEmpty() ? Optional.empty() : Optional.of(name);
        try (GokafkaClient client = connection.connect(invocation)) {
            client.groups().removeMember(group, new LeaveGroup.Member(id, staticName, reason));
        }
        String who = staticName.orElse(id);
        output.showLine(invocation.out(), "removed " + who + " from group " + group, () -> Map.of("removed", who));
        return ExitCode.OK;
    }
}
