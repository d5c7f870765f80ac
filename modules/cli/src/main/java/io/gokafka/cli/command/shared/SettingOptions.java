package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.api.request.AlterTopicConfig.Change;
import io.gokafka.api.request.AlterTopicConfig.Operation;
import io.gokafka.broker.admin.SettingValues;
import io.gokafka.cli.error.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The flags that change settings. */
public final class SettingOptions {
    @Parameter(
            names = "--config",
            order = 1,
            placeholder = "KEY=VALUE",
            description = "Setting to change; may be repeated")
    private List<String> configs = new ArrayList<>();

    @Parameter(
            names = "--delete-config",
            order = 2,
            placeholder = "KEY",
            description = "Setting to reset to its default; may be repeated")
    private List<String> deleted = new ArrayList<>();

    /** The changes, of which there must be at least one. */
    public List<Change> changes() {
        List<Change> changes = changesIfAny();
        if (changes.isEmpty()) {
            throw CliException.usage("nothing to change; specify --config or --delete-config");
        }
        return changes;
    }

    /** The changes, for a command that can also run without any. */
    public List<Change> changesIfAny() {
        List<Change> changes = new ArrayList<>();
        NameValue.parse("--config", configs)
                .forEach((key, value) -> changes.add(new Change(key, Operation.SET, Optional.of(value))));
        deleted.forEach(key -> changes.add(new Change(key, Operation.DELETE, Optional.empty())));
        return changes;
    }

    /** Warns about values that are probably missing their unit. */
    public void warnOfMissingUnits(Invocation invocation) {
        warnOfMissingUnits(NameValue.parse("--config", configs), invocation);
    }

    /** The same check for a topic's settings. */
    public static void warnOfMissingUnits(Map<String, String> settings, Invocation invocation) {
        settings.forEach((name, value) -> SettingValues.doubt(name, value)
                .ifPresent(hint -> invocation.err().println("warning: " + hint)));
    }

    /** The settings to reset to their defaults. */
    public List<String> deleted() {
        return List.copyOf(deleted);
    }
}
