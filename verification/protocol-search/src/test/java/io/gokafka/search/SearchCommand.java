package io.gokafka.search;

import java.util.List;
import java.util.Locale;
import java.util.logging.LogManager;
import java.util.stream.Stream;

/** What {@code verification/search} runs. */
final class SearchCommand {
    private SearchCommand() {}

    /** Takes names of scenarios, {@code --long} or {@code --list}. Without arguments, searches the small scenarios. */
    public static void main(String[] args) {
        LogManager.getLogManager().reset(); // the trace says why a replica has stopped
        if (List.of(args).contains("--list")) {
            Scenarios.all().forEach(System.out::println);
            return;
        }
        List<Scenario> chosen = args.length == 0
                ? Scenarios.ofBothEngines(Scenarios::small)
                : Stream.of(args).flatMap(name -> named(name).stream()).toList();
        boolean isComplete = true;
        for (Scenario scenario : chosen) {
            isComplete &= search(scenario);
        }
        System.out.println(isComplete ? "no violation" : "INCOMPLETE: see above");
        System.exit(isComplete ? 0 : 1);
    }

    private static List<Scenario> named(String name) {
        List<Scenario> found = switch (name) {
            case "--long" -> Scenarios.ofBothEngines(Scenarios::large);
            case "--long=builtin" -> Scenarios.large(Engine.BUILTIN);
            case "--long=jgroups-raft" -> Scenarios.large(Engine.LIBRARY);
            default -> Scenarios.named(name);
        };
        if (found.isEmpty()) {
            System.err.println("there is no scenario '" + name + "'; --list shows all scenarios");
            System.exit(2);
        }
        return found;
    }

    /** Returns whether the search was complete. A violation ends the process. */
    private static boolean search(Scenario scenario) {
        System.out.println(scenario);
        long began = System.nanoTime();
        Search.Result result = Search.of(scenario);
        System.out.printf(
                Locale.ROOT,
                "    %,d states of the group, %,d states of replicas, %.1f s%n",
                result.states(),
                result.replicaStates(),
                (System.nanoTime() - began) / 1e9);
        if (result.violation().isPresent()) {
            System.out.println(result.violation().get());
            System.exit(1);
        }
        result.gap().ifPresent(gap -> System.out.println("    INCOMPLETE: " + gap));
        return result.gap().isEmpty();
    }
}
