package io.gokafka.cli.command.apply;

import io.gokafka.api.request.Request;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.admin.ClusterAccess;
import io.gokafka.cli.command.shared.ClientAccess;
import io.gokafka.cli.command.shared.ConnectionOptions;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.manifest.Place;
import io.gokafka.client.GokafkaClient;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;

/** The cluster, flags and rules that all planners share. Thread-safe. */
record PlanContext(LiveState live, ConnectionOptions connection, ApplyOptions options, PlanNotes notes) {
    GokafkaClient client() {
        return live.client();
    }

    /** Plans a step with {@link ClusterAccess#validate}. In a dry run, a missing permission only marks the step as unchecked. */
    Step validated(Function<ClusterAccess, Step> planning) {
        AtomicBoolean isDenied = new AtomicBoolean();
        Step step = planning.apply(access(() -> isDenied.set(true)));
        return isDenied.get() ? step.unchecked() : step;
    }

    /** Plans several steps that one request validates. */
    List<Step> validated(Request<?> trial, List<Step> steps) {
        return steps.isEmpty()
                        || Step.checked(
                                        steps.getFirst().place(),
                                        () -> access(() -> {}).validate(trial))
                                .isPresent()
                ? steps
                : steps.stream().map(Step::unchecked).toList();
    }

    private ClusterAccess access(Runnable onDenied) {
        return new ClientAccess(client(), denial -> {
                    if (!options.onlyShows()) {
                        throw denial;
                    }
                    notes.cannotCheck(
                            "you do not have permission to make the changes marked as unchecked, so the brokers did not validate them");
                    onDenied.run();
                })
                .ignoringLimits();
    }

    /** Whether to remove something that is not in the file. Only {@code --prune-all} does; {@code --prune} reports that it is kept. */
    boolean removes(Place place, String what) {
        if (options.prunes() && !options.prunesAll()) {
            notes.remains(place + ": --prune keeps " + what + "; use --prune-all to remove it");
        }
        return options.prunesAll();
    }

    /** Reports something that is not in the file, and that only another command can remove. */
    void keeps(Place place, String what, String command) {
        notes.remains(place + ": --prune keeps " + what + "; change it with 'gokafka " + command + "'");
    }

    /** Reads a section that the file omits, so that {@code --prune} can report what it keeps. Empty if the cluster has no such section. */
    <K, V> Map<K, V> unlisted(String section, Supplier<Map<K, V>> reader) {
        try {
            return options.prunes() ? reader.get() : Map.of();
        } catch (RequestException e) {
            switch (e.code()) {
                case CLUSTER_DENIED ->
                    notes.cannotCheck("you do not have permission to read the cluster's " + section
                            + ", so --prune cannot report which ones would be kept");
                case SECURITY_DISABLED -> {}
                default -> throw e;
            }
            return Map.of();
        }
    }

    /**
     * With {@code --prune}, reports the owners that are not in the file. Another file may manage them, so no flag removes anything of
     * theirs.
     */
    void keepsOthers(String section, Collection<String> owners) {
        if (options.prunes() && !owners.isEmpty()) {
            notes.remains("--prune keeps the " + section + " of " + PlanNotes.some(owners)
                    + " (not in the file); to remove them, list their owners without any " + section
                    + " and use --prune-all");
        }
    }

    /** A difference that {@code apply} cannot resolve. */
    CliException conflict(String message) {
        return options.driftCode() == ExitCode.DRIFT ? CliException.drift(message) : CliException.failed(message);
    }
}
