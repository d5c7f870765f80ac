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

/** The cluster, the flags and the rules that the planners of all sections share. Safe for use by several threads. */
record PlanContext(LiveState live, ConnectionOptions connection, ApplyOptions options, Remarks remarks) {
    GokafkaClient client() {
        return live.client();
    }

    /** Plans a step with {@link ClusterAccess#validate}. In a dry run, a missing right to change only marks the step. */
    Step validated(Function<ClusterAccess, Step> planning) {
        AtomicBoolean isDenied = new AtomicBoolean();
        Step step = planning.apply(access(() -> isDenied.set(true)));
        return isDenied.get() ? step.unchecked() : step;
    }

    /** The same for steps that one request validates. */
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
                    remarks.cannotCheck(
                            "you do not have permission to make the changes marked as unchecked, so the brokers did not validate them");
                    onDenied.run();
                })
                .ignoringLimits();
    }

    /** Whether to remove something that the file does not list, and that only {@code --prune-all} removes. {@code --prune} names what stays. */
    boolean removes(Place place, String what) {
        if (options.prunes() && !options.prunesAll()) {
            remarks.remains(place + ": --prune keeps " + what + "; use --prune-all to remove it");
        }
        return options.prunesAll();
    }

    /** Names something that the file does not list, and that only another command removes. */
    void keeps(Place place, String what, String command) {
        remarks.remains(place + ": --prune keeps " + what + "; change it with 'gokafka " + command + "'");
    }

    /**
     * Reads a section that the file lacks, so that {@code --prune} can name what stays there. A section that the cluster lacks is empty.
     */
    <K, V> Map<K, V> unlisted(String section, Supplier<Map<K, V>> reader) {
        try {
            return options.prunes() ? reader.get() : Map.of();
        } catch (RequestException e) {
            switch (e.code()) {
                case CLUSTER_DENIED ->
                    remarks.cannotCheck("you do not have permission to read the cluster's " + section
                            + ", so --prune cannot report which ones would be kept");
                case SECURITY_DISABLED -> {}
                default -> throw e;
            }
            return Map.of();
        }
    }

    /** Under {@code --prune}, names the owners that the file lacks. Another file may have those owners, so no flag removes anything of theirs. */
    void keepsOthers(String section, Collection<String> owners) {
        if (options.prunes() && !owners.isEmpty()) {
            remarks.remains("--prune keeps the " + section + " of " + Remarks.some(owners)
                    + " (not in the file); to remove them, list their owners without any " + section
                    + " and use --prune-all");
        }
    }

    /** A difference that no run can remove. */
    CliException conflict(String message) {
        return options.driftCode() == ExitCode.DRIFT ? CliException.drift(message) : CliException.failed(message);
    }
}
