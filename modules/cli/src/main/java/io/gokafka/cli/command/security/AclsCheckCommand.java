package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.Principals;
import io.gokafka.api.security.Right;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutageWarnings;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

@Declaration(
        arguments = "USER",
        summary = "check whether a user is allowed an operation, and why",
        examples = "gokafka acls check billing --topic orders --read",
        details =
                "Shows the ACL that decides the result, or the one that is missing. Exits with 1 if the operation is denied.")
public final class AclsCheckCommand extends ClientCommand {
    @Parameter(
            names = "--member-of",
            order = 30,
            placeholder = "NAME",
            description = "Group listed in the user's OAuth token; may be repeated")
    private List<String> memberOf = new ArrayList<>();

    @ParametersDelegate
    private final AclOptions options = new AclOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String who = Principals.shortForm(AclViews.principal(invocation));
        String user = Principals.isGroup(who) ? Acl.ANY : Principals.nameOf(who);
        List<String> groups = Stream.concat(Stream.of(who).filter(Principals::isGroup), memberOf.stream())
                .map(Principals::nameOf)
                .toList();
        List<Right> rights =
                options.rights().stream().flatMap(AclsCheckCommand::single).toList();
        Map<Right, CheckAccess.Result> verdicts = new LinkedHashMap<>();
        try (GokafkaClient client = connection.connect(invocation);
                var _ = new OutageWarnings(invocation, client)) {
            rights.forEach(right -> verdicts.put(right, client.access().check(user, groups, options.host(), right)));
        }
        StringJoiner lines = new StringJoiner("\n");
        verdicts.forEach((right, verdict) ->
                lines.add((verdict.allowed() ? "yes: " + who + " has " : "no: " + who + " does not have ") + right
                        + "; " + verdict.reason()));
        output.showLine(
                invocation.out(),
                lines.toString(),
                () -> verdicts.entrySet().stream()
                        .map(each -> json(each.getKey(), each.getValue()))
                        .toList());
        return verdicts.values().stream().allMatch(CheckAccess.Result::allowed) ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Stream<Right> single(Right right) {
        return right.operation() == Operation.ALL
                ? right.type().operations().stream().map(each -> new Right(each, right.type(), right.name()))
                : Stream.of(right);
    }

    private record VerdictJson(String operation, String resource, String name, boolean allowed, String reason) {}

    private static VerdictJson json(Right right, CheckAccess.Result verdict) {
        return new VerdictJson(
                right.operation().text(), right.type().text(), right.name(), verdict.allowed(), verdict.reason());
    }
}
