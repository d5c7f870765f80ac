package io.gokafka.cli.command.shared;

import com.beust.jcommander.ParametersDelegate;

/** A command that connects to a cluster as a client, and prints its result as text or JSON. */
public abstract class ClientCommand implements Command {
    @ParametersDelegate
    protected final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    protected final OutputOptions output = new OutputOptions();

    @Override
    public boolean isForScripts() {
        return output.isJson();
    }
}
