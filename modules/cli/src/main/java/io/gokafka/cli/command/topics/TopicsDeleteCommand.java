package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** Deletes a topic. */
public final class TopicsDeleteCommand implements Command {
    @Parameter(names = "--if-exists", order = 1, description = "Succeed also when there is no such topic")
    private boolean ifExists;

    @ParametersDelegate
    private final ConnectionOptions connection = new ConnectionOptions();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        String name = TopicOptions.name(invocation);
        boolean deleted = delete(invocation, name);
        output.showLine(
                invocation.out(),
                deleted ? "deleted topic " + name : "there is no topic " + name,
                json -> json.object().field("deleted", deleted ? name : null).endObject());
        return ExitCode.OK;
    }

    private boolean delete(Invocation invocation, String name) {
        try (GokafkaClient client = connection.connect(invocation)) {
            client.topics().delete(name);
            return true;
        } catch (RequestException e) {
            if (ifExists && e.code() == ErrorCode.UNKNOWN_TOPIC) {
                return false;
            }
            throw e;
        }
    }
}
