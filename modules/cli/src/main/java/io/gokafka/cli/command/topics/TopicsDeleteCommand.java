package io.gokafka.cli.command.topics;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

/** Deletes a topic. */
public final class TopicsDeleteCommand extends ClientCommand {
    @Parameter(names = "--if-exists", order = 1, description = "Succeed also when there is no such topic")
    private boolean ifExists;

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
