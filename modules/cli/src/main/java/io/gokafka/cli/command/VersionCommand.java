package io.gokafka.cli.command;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;

@Declaration(summary = "show the version", examples = "gokafka version", details = "Equivalent to `gokafka --version`.")
final class VersionCommand implements Command {
    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        String version = Version.current();
        output.showLine(
                invocation.out(),
                "gokafka " + version,
                () -> new VersionJson(version, System.getProperty("java.version")));
        return ExitCode.OK;
    }

    private record VersionJson(String version, String java) {}
}
