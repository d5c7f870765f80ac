package io.gokafka.cli.command.objects;

import io.gokafka.api.request.ClaimStore;
import io.gokafka.cli.command.shared.ClientCommand;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.client.GokafkaClient;

@Declaration(
        summary = "adopt the configured object store as the replacement for a lost one",
        examples = "gokafka object-store claim",
        details = """
                Makes the cluster accept its configured `object-store` as is, after [the original store has been
                lost](docs/incidents/object-store.md#the-store-is-empty-or-wrong). A store that belongs to another
                cluster is rejected.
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
                                    + "; 'gokafka status' will report any tiered records that are missing from it"
                            : result.store() + " already belongs to this cluster",
                    () -> new ClaimJson(result.store(), result.isChanged()));
        }
        return ExitCode.OK;
    }

    private record ClaimJson(String store, boolean changed) {}
}
