package io.gokafka.cli.command.brokers;

import io.gokafka.api.BrokerId;
import io.gokafka.api.request.DescribeBalance;
import io.gokafka.api.request.DescribeBalance.Work;
import io.gokafka.cli.command.topics.TopicViews;
import io.gokafka.cli.text.Amounts;
import io.gokafka.cli.text.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** The state and plan of rebalancing and repair, as text and JSON. */
final class BalanceViews {
    private BalanceViews() {}

    /** One line, such as "balancing: 12 moves (1.2 GB) and 3 leader changes left, about 2m 10s". */
    static String summary(DescribeBalance.Result balance) {
        // Scripts match on "at rest" in JSON, so only the text says "idle".
        String activity = balance.activity().equals("at rest") ? "idle" : balance.activity();
        Work left = balance.left();
        if (left.moves() + left.leaderChanges() == 0) {
            return activity;
        }
        return activity + ": " + work(left) + " left"
                + (left.secondsLeft().isEmpty()
                        ? ""
                        : ", about "
                                + Amounts.span(
                                        Duration.ofSeconds(left.secondsLeft().getAsLong())));
    }

    static String text(DescribeBalance.Result balance) {
        return "Balance: " + summary(balance)
                + "\nPinned:  " + Amounts.plural(balance.pinned(), "partition")
                + (balance.drained().isEmpty() ? "" : "\nDrained: " + TopicViews.joined(balance.drained()))
                + (balance.lost().isEmpty() ? "" : "\nLost:    " + TopicViews.joined(balance.lost()))
                + (balance.attention().isEmpty()
                        ? ""
                        : "\nNeeds attention:\n- " + String.join("\n- ", balance.attention()));
    }

    static String plan(DescribeBalance.Result plan) {
        Work work = plan.left();
        String pinned = plan.pinned() == 0
                ? ""
                : "\nThe balancer skips " + Amounts.plural(plan.pinned(), "pinned partition") + ".";
        int steps = work.moves() + work.leaderChanges();
        if (steps == 0) {
            return "Nothing to move." + pinned;
        }
        Table table = Table.of("PARTITION", "FROM", "TO", "COPY SIZE", "REASON");
        plan.steps()
                .forEach(step -> table.row(
                        step.partition(),
                        TopicViews.joined(step.from()),
                        TopicViews.joined(step.to()),
                        Amounts.bytes(step.bytes()),
                        lower(step.reason())));
        int unlisted = steps - plan.steps().size();
        return table.render()
                + (unlisted > 0 ? "and " + Amounts.count(unlisted) + " more\n" : "")
                + "\nPlan: " + work(work) + ". This was a dry run; nothing was changed."
                + pinned
                + (plan.mode() == DescribeBalance.Mode.ON
                        ? ""
                        : "\nBalance: " + plan.activity() + ". Start it with 'gokafka brokers balance --start'.");
    }

    private static String work(Work work) {
        return Amounts.plural(work.moves(), "move") + " (" + Amounts.bytes(work.bytes()) + ") and "
                + Amounts.plural(work.leaderChanges(), "leader change");
    }

    private static String lower(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    record BalanceJson(
            String mode,
            String activity,
            boolean atRest,
            boolean repairBlocked,
            List<String> attention,
            List<BrokerId> drained,
            List<BrokerId> lost,
            int pinned,
            int moves,
            int leaderChanges,
            long bytes,
            OptionalLong secondsLeft,
            List<StepJson> steps) {}

    record StepJson(String topic, int partition, List<BrokerId> from, List<BrokerId> to, long bytes, String reason) {}

    static BalanceJson json(DescribeBalance.Result balance) {
        Work left = balance.left();
        List<StepJson> steps = balance.steps().stream()
                .map(step -> new StepJson(
                        step.partition().topic(),
                        step.partition().partition(),
                        step.from(),
                        step.to(),
                        step.bytes(),
                        lower(step.reason())))
                .toList();
        return new BalanceJson(
                lower(balance.mode()),
                balance.activity(),
                balance.isAtRest(),
                balance.isRepairBlocked(),
                balance.attention(),
                balance.drained(),
                balance.lost(),
                balance.pinned(),
                left.moves(),
                left.leaderChanges(),
                left.bytes(),
                left.secondsLeft(),
                steps);
    }
}
