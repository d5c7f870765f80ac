package io.gokafka.search;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Visits each state of a scenario, breadth first. So the first violation has a shortest trace. */
final class Search {
    /**
     * The outcome of a search.
     *
     * @param replicaStates the states of single replicas that the group's states consist of
     * @param violation the broken invariant, with its trace
     * @param gap why the lack of a violation proves too little
     */
    record Result(int states, int replicaStates, Optional<String> violation, Optional<String> gap) {}

    private record Run(@Nullable Run before, Step last) {}

    private record Reached(GroupState state, @Nullable Run run) {}

    private static final int MAX_OPENING_STEPS = 500;

    private final Scenario scenario;
    private final Replicas replicas;
    private final Model model;
    private final Visited visited = new Visited();
    private final Set<Event> happened = EnumSet.noneOf(Event.class);
    private Optional<String> violation = Optional.empty();
    private int openingSteps;

    private Search(Scenario scenario) {
        this.scenario = scenario;
        this.replicas = new Replicas(scenario);
        this.model = new Model(scenario, replicas);
    }

    static Result of(Scenario scenario) {
        return new Search(scenario).run();
    }

    private Result run() {
        Reached start = new Reached(model.newGroup(), null);
        for (Opening opening : scenario.openings()) {
            start = play(start, opening);
        }
        openingSteps = steps(start.run()).size();
        visited.add(start.state().hash(), scenario.budget());
        Queue<Reached> open = new ArrayDeque<>(List.of(start));
        int mostCommitted = 0;
        while (violation.isEmpty() && !open.isEmpty() && visited.size() < scenario.mostStates()) {
            Reached reached = open.remove();
            mostCommitted = Math.max(
                    mostCommitted, reached.state().history().committed().size());
            expand(reached, open);
        }
        boolean hasCommitted =
                mostCommitted > start.state().history().committed().size();
        return new Result(visited.size(), replicas.stateCount(), violation, gap(open.isEmpty(), hasCommitted));
    }

    /** A group that does nothing keeps all invariants. */
    private Optional<String> gap(boolean hasEnded, boolean hasCommitted) {
        if (!hasEnded) {
            return Optional.of("the search has stopped after " + visited.size() + " states");
        }
        if (!hasCommitted) {
            return Optional.of("no run has committed an entry");
        }
        return Stream.of(Event.values())
                .filter(event -> Budget.left(scenario.budget(), event) > 0 && !happened.contains(event))
                .findFirst()
                .map(event -> "no run has had the event '" + event + "'");
    }

    private void expand(Reached from, Queue<Reached> open) {
        for (Step step : model.steps(from.state())) {
            long budget = from.state().budget();
            Event cost = step.cost();
            if (cost != null) {
                budget = Budget.spend(budget, cost);
                happened.add(cost);
            }
            Reached next = take(from, step, budget);
            if (next.state().status(step.replica()).term() <= scenario.lastTerm()
                    && visited.add(next.state().hash(), budget)) {
                open.add(next);
            }
        }
    }

    private Reached play(Reached from, Opening opening) {
        Reached reached = from;
        Optional<Step> step = Optional.of(new Step.Local(opening.replica(), opening.input(), null));
        for (int i = 0; i < MAX_OPENING_STEPS && step.isPresent() && violation.isEmpty(); i++) {
            reached = take(reached, step.get(), scenario.budget());
            step = opening.nextStep(from.state(), reached.state());
        }
        return reached;
    }

    private Reached take(Reached from, Step step, long budget) {
        Reached next = new Reached(model.after(from.state(), step, budget), new Run(from.run(), step));
        Optional<String> broken = Invariants.check(from.state(), next.state(), step.replica());
        if (broken.isPresent() && violation.isEmpty()) {
            violation = Optional.of(Trace.describe(model, steps(next.run()), openingSteps, broken.get()));
        }
        return next;
    }

    private static List<Step> steps(@Nullable Run run) {
        List<Step> steps = new ArrayList<>();
        for (Run rest = run; rest != null; rest = rest.before()) {
            steps.add(rest.last());
        }
        return steps.reversed();
    }
}
