package io.gokafka.cli.command.objects;

import io.gokafka.api.request.ClaimStore;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "accept the object store in the place of a store that is lost",
        examples = "gokafka object-store claim",
        details = """
                The command makes the cluster accept its `object-store` as it is, when [the right store is
                lost](docs/incidents/object-store.md#the-store-is-empty-or-wrong). The store of another cluster is refused.
                """)
public final class ObjectStoreClaimCommand extends ClientCommand {
    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        try (GokafkaClient client = connection.connect(invocation)) {
            ClaimStore.Result result = client.tiering().claimStore();
            output.showLine(
                    invocation.out(),
                    result.isChanged()
                            ? "claimed " + result.store()
                                    + "; 'gokafka status' will name the tiered records that this store lacks"
                            : result.store() + " is this cluster's store already",
                    json -> json.object()
                            .field("store", result.store())
                            .name("changed")
                            .value(result.isChanged())
                            .endObject());
        }
        return ExitCode.OK;
    }
}
