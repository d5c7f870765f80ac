package io.gokafka.cli.command;

import com.beust.jcommander.Parameter;
import com.beust.jcommander.ParametersDelegate;
import io.gokafka.broker.config.ConfigLoader;
import io.gokafka.broker.config.ConsensusNames;
import io.gokafka.broker.config.Installation;
import io.gokafka.broker.plugin.PluginInfo;
import io.gokafka.broker.plugin.PluginKind;
import io.gokafka.broker.plugin.Plugins;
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
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

@Declaration(summary = "list installed plugins (no cluster required)", examples = "gokafka plugins list", details = """
                Lists the kind, name, version and directory of every plugin that a broker would find. If a plugin is
                broken, the command prints the reason and exits with code 1.
                """)
final class PluginsListCommand implements Command {
    @Parameter(names = "--config", order = 1, placeholder = "FILE", description = "Broker configuration file")
    private @Nullable Path config;

    @Parameter(
            names = "--set",
            order = 2,
            placeholder = "KEY=VALUE",
            description = "Override a setting in the file, such as plugin-dirs=DIR; may be repeated")
    private List<String> settings = new ArrayList<>();

    @ParametersDelegate
    private final OutputOptions output = new OutputOptions();

    @Override
    public ExitCode run(Invocation invocation) {
        invocation.plain().end();
        var loaded = ConfigLoader.load(
                Optional.ofNullable(config),
                ServerOptions.brokerEnvironment(invocation.terminal()),
                NameValue.parse("--set", settings));
        List<Path> folders = Installation.current().pluginFolders(loaded.settings());
        List<PluginInfo> plugins = Plugins.discover(folders).list();
        output.show(
                invocation.out(),
                () -> table(plugins),
                () -> plugins.stream().map(PluginsListCommand::json).toList());
        return plugins.stream().anyMatch(PluginInfo::isBroken) ? ExitCode.FAILED : ExitCode.OK;
    }

    private static Table table(List<PluginInfo> plugins) {
        Table table = Table.of("KIND", "NAME", "VERSION", "DIRECTORY", "PROBLEM");
        plugins.forEach(p -> table.row(
                kind(p), shownName(p), p.version(), p.location(), p.problem().orElse("")));
        return table;
    }

    private static String shownName(PluginInfo plugin) {
        return plugin.kind().equals(Optional.of(PluginKind.CONSENSUS))
                ? ConsensusNames.shown(plugin.name())
                : plugin.name();
    }

    private record PluginJson(
            String kind,
            String name,
            String version,
            String folder,
            @Nullable String problem) {}

    private static PluginJson json(PluginInfo plugin) {
        return new PluginJson(
                kind(plugin),
                plugin.name(),
                plugin.version(),
                plugin.location(),
                plugin.problem().orElse(null));
    }

    private static String kind(PluginInfo plugin) {
        return plugin.kind().map(PluginKind::toString).orElse("broken");
    }
}
