package io.gokafka.raft.rules;

import io.gokafka.api.BrokerId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Why a voter is not helping to elect a leader, worded for log messages. */
public enum ElectionObstacle {
    UNREACHABLE("unreachable"),
    SILENT("not responding for this group (still opening it, overloaded, or its replica has stopped)"),
    BLANK(
            "unable to vote until it catches up from a leader (new or lost disk, or writes discarded after a power loss)"),
    LED("following a leader that this broker cannot hear from");

    private final String text;

    ElectionObstacle(String text) {
        this.text = text;
    }

    /** Explains a failed election. Groups with the same voters and obstacles get the same text. */
    public static String explain(List<BrokerId> voters, Function<BrokerId, Optional<ElectionObstacle>> obstacleOf) {
        String obstacles = voters.stream()
                .sorted()
                .flatMap(voter -> obstacleOf.apply(voter).map(obstacle -> voter + " is " + obstacle.text).stream())
                .collect(Collectors.joining("; "));
        return obstacles.isEmpty()
                ? "all voters are responding, but their votes arrive too late. Check their disks and CPU load"
                : "of " + voters.size() + " voters, " + obstacles;
    }
}
