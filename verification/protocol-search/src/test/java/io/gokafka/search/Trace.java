package io.gokafka.search;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Puts a run into words. */
final class Trace {
    private Trace() {}

    /** @param openingSteps how many of the steps are the scenario's opening, of which only the outcome is shown */
    static String describe(Model model, List<Step> steps, int openingSteps, String violation) {
        GroupState state = model.newGroup();
        for (Step step : steps.subList(0, openingSteps)) {
            state = model.after(state, step, 0);
        }
        StringBuilder text = new StringBuilder("At the start:\n").append(statuses(state));
        int number = 0;
        for (Step step : steps.subList(openingSteps, steps.size())) {
            Status before = state.status(step.replica());
            state = model.after(state, step, 0);
            text.append("%3d. %s\n".formatted(++number, words(step)));
            if (!before.equals(state.status(step.replica()))) {
                text.append(status(state, step.replica()));
            }
        }
        return text + "At the end:\n" + statuses(state) + "VIOLATION after " + number + " steps: " + violation;
    }

    private static String statuses(GroupState state) {
        return IntStream.range(0, state.replicas().size())
                .mapToObj(replica -> status(state, replica))
                .collect(Collectors.joining());
    }

    private static String status(GroupState state, int replica) {
        return "         " + Names.of(replica) + ": " + state.status(replica) + "\n";
    }

    private static String words(Step step) {
        String fate = switch (step.cost()) {
            case LOSS -> "lost: ";
            case DELAY -> "delayed: ";
            case REPEAT -> "arrives, and a copy is delayed: ";
            case REFUSAL -> "arrives while the leader is in reach: ";
            case null, default -> step instanceof Step.Late ? "arrives late: " : "";
        };
        return fate + words(Names.of(step.replica()), step.input());
    }

    private static String words(BrokerId replica, Input input) {
        return switch (input) {
            case Input.Receive receive ->
                Names.of(receive.from()) + " -> " + replica + " "
                        + receive.message().words();
            case Input.PeerRestarted(int peer) -> replica + " sees that " + Names.of(peer) + " has restarted";
            case Input.ToggleView(int peer) -> "the view of " + replica + " loses or regains " + Names.of(peer);
            case Input.Change(String voters) -> replica + " is asked to change the voters to " + voters;
            case Input.HandOver(int successor) -> replica + " is asked to hand over to " + Names.of(successor);
            case Input.Read _ -> replica + " is asked to confirm a read";
            case Input.Plain.ORGANIZE -> replica + " sees no leader, and organizes an election";
            case Input.Plain.VOTE_TIMEOUT -> replica + " stops waiting for answers";
            case Input.Plain.RECORD -> replica + " gets a record";
            case Input.Plain.RETRY -> replica + " repeats its unanswered messages";
            case Input.Plain.STALL -> "the disk of " + replica + " stalls";
            case Input.Plain.RESUME -> "the disk of " + replica + " syncs again";
            case Input.Restart.CRASH -> replica + " crashes and restarts";
            case Input.Restart.LOSE_DISK -> replica + " restarts with an empty disk";
            case Input.Restart.LOSE_LOG -> replica + " is opened again with an empty store";
        };
    }
}
