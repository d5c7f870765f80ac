package io.gokafka.cli.command.objects;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.api.objects.ObjectStore;
import io.gokafka.broker.ConfiguredStore;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.cli.command.objects.StoreCheck.Finding;
import io.gokafka.cli.command.objects.StoreCheck.Result;
import io.gokafka.cli.command.server.ServerOptions;
import io.gokafka.cli.command.shared.Command;
import io.gokafka.cli.command.shared.Declaration;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.command.shared.NameValue;
import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Table;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

@Declaration(
        arguments = "[URL]",
        summary = "test access to an object store (no cluster required)",
        examples = {
            "gokafka object-store check s3://backups/shop",
            "gokafka object-store check --config gokafka.properties --read-only"
        },
        details = """
                Tries every operation that a broker performs on its [object
                store](docs/operations/object-stores.md#check-a-store) and reports any missing permissions. It does not
                need a cluster, and exits with code 1 if a check fails. URL overrides the `object-store` setting.
                """)
public final class ObjectStoreCheckCommand implements Command {
    @Parameter(names = "--config", order = 1, placeholder = "FILE", description = "Broker configuration file")
    private @Nullable Path config;

    @Parameter(
            names = "--set",
            order = 2,
            placeholder = "KEY=VALUE",
            description = "Override a setting in the file; may be repeated")
    private List<String> settings = new ArrayList<>();

    @Parameter(names = "--read-only", order = 3, description = "Check only what a restore needs, without writing")
    private boolean isReadOnly;

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) throws InterruptedException {
        Map<String, String> overrides = new HashMap<>(NameValue.parse("--set", settings));
        Optional.ofNullable(invocation.plain().next()).ifPresent(url -> overrides.put(ConfiguredStore.SETTING, url));
        invocation.plain().end();
        ConfiguredStore store = ConfiguredStore.open(ConfigLoader.load(
                Optional.ofNullable(config), ServerOptions.brokerEnvironment(invocation.terminal()), overrides));
        try (ObjectStore objects = store.objects()) {
            List<Finding> findings = new StoreCheck(objects, UUID.randomUUID()).run(isReadOnly);
            output.showLine(invocation.out(), text(store.url(), findings), () -> json(store.url(), findings));
            return has(findings, Result.FAILED) ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private static boolean has(List<Finding> findings, Result result) {
        return findings.stream().anyMatch(finding -> finding.result() == result);
    }

    private String text(String url, List<Finding> findings) {
        Table table = Table.of("CHECK", "RESULT", "DETAIL");
        Set<String> shown = new HashSet<>();
        for (Finding finding : findings) {
            boolean isRepeated = finding.result() == Result.FAILED && !shown.add(finding.detail());
            table.row(finding.check(), finding.result().text(), isRepeated ? "as above" : finding.detail());
        }
        String verdict = has(findings, Result.FAILED)
                ? " cannot be used for "
                : has(findings, Result.WARNING) ? " can be used, with warnings, for " : " can be used for ";
        return table.render() + "\n" + url + verdict + (isReadOnly ? "restores" : "backups and tiered storage");
    }

    private record StoreJson(String store, boolean works, List<CheckJson> checks) {}

    private record CheckJson(String check, String result, String detail) {}

    private static StoreJson json(String url, List<Finding> findings) {
        return new StoreJson(
                url,
                !has(findings, Result.FAILED),
                findings.stream()
                        .map(each -> new CheckJson(each.check(), each.result().text(), each.detail()))
                        .toList());
    }
}
