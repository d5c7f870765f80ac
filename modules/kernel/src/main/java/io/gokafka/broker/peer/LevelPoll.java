package io.gokafka.broker.peer;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBroker;
import io.gokafka.api.request.Feature;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord.BrokerRegistered;
import io.gokafka.broker.state.FeatureLevel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The feature levels that the members report. One that does not respond may come back running any version, so it counts as level 0. */
public final class LevelPoll {
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

    /** One member's response. In messages, {@code description} follows the broker ID. */
    private record Answer(BrokerId broker, int known, boolean holds, String description) {
        static Answer of(BrokerId broker, int known, boolean holds) {
            return new Answer(broker, known, holds, "supports up to level " + known);
        }

        static Answer missing(BrokerId broker, String why) {
            return new Answer(broker, 0, false, why);
        }
    }

    private final List<Answer> answers;

    private LevelPoll(List<Answer> answers) {
        this.answers = List.copyOf(answers);
    }

    /** Polls the other members one at a time, blocking for up to two seconds on each. */
    public static LevelPoll take(BrokerId self, boolean holdsLevel, ClusterImage image, Peers peers)
            throws InterruptedException {
        List<Answer> answers = new ArrayList<>();
        answers.add(Answer.of(self, FeatureLevel.NEWEST.number(), holdsLevel));
        for (BrokerRegistered broker : image.brokers()) {
            if (!broker.id().equals(self)) {
                answers.add(ask(peers, broker.id()));
            }
        }
        return new LevelPoll(answers);
    }

    private static Answer ask(Peers peers, BrokerId broker) throws InterruptedException {
        try {
            DescribeBroker.Result answer = peers.ask(broker, new DescribeBroker(), ANSWER_TIMEOUT);
            if (!answer.info().id().equals(broker)) {
                return Answer.missing(broker, "is not at its registered address");
            }
            return Answer.of(
                    broker,
                    answer.feature(Feature.LEVEL).map(Feature::newest).orElse(0),
                    answer.feature(Feature.LEVEL_HOLD).isPresent());
        } catch (RequestException e) {
            return Answer.missing(broker, "is not responding");
        }
    }

    /** The highest level that all members support. */
    FeatureLevel common() {
        return FeatureLevel.common(
                answers.stream().mapToInt(Answer::known).min().orElseThrow());
    }

    /** The highest level that any member supports. */
    public int highest() {
        return answers.stream().mapToInt(Answer::known).max().orElseThrow();
    }

    /** Describes each member that has not confirmed support for the given level. */
    public List<String> behind(int level) {
        return answers.stream()
                .filter(answer -> answer.known() < level)
                .map(answer -> answer.broker() + " " + answer.description())
                .toList();
    }

    /** The IDs of the members that are holding the level back with {@code hold-feature-level}. */
    public List<String> holders() {
        return answers.stream()
                .filter(Answer::holds)
                .map(answer -> answer.broker().value())
                .toList();
    }
}
