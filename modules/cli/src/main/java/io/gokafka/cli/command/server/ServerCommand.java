package io.gokafka.cli.command.server;

import com.beust.jcommander.ParametersDelegate;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.local.BrokerProcess;

/** Starts a broker. */
public final class ServerCommand implements Command {
    @ParametersDelegate
    private final ServerOptions options = new ServerOptions();

    @Override
    public ExitCode run(Invocation invocation) throws Exception {
        invocation.plain().end();
        BrokerProcess.configureLogging(invocation.terminal());
        return new BrokerProcess(invocation.terminal(), invocation.stop())
                .run(options.load(invocation.terminal()), options.source());
    }
}
