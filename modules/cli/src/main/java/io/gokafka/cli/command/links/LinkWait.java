package io.gokafka.cli.command.links;

import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.text.Amounts;
import io.gokafka.common.text.TerminalText;
import io.gokafka.common.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** Polls a link until a deadline, and reports every few seconds what it is waiting for. */
record LinkWait(Invocation invocation, Duration deadline) {
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration REPORT = Duration.ofSeconds(3);

    /**
     * Returns the last state, even if the deadline has passed.
     *
     * @param waitsFor one line for each thing that is still pending; none ends the wait
     */
    <T> T until(Supplier<T> look, Function<T, List<String>> waitsFor) throws InterruptedException {
        Deadline end = Deadline.in(deadline);
        for (long looks = 1; ; looks++) {
            T now = look.get();
            List<String> lines = waitsFor.apply(now);
            if (lines.isEmpty()) {
                return now;
            }
            if (end.passed()) {
                tell("gokafka: timed out after " + Amounts.span(deadline) + "; use --deadline to wait longer");
                return now;
            }
            if (looks % REPORT.dividedBy(POLL_INTERVAL) == 0) {
                tell(lines.getFirst() + (lines.size() > 1 ? " (and " + (lines.size() - 1) + " more)" : ""));
            }
            Thread.sleep(POLL_INTERVAL);
        }
    }

    void tell(String line) {
        invocation.terminal().err().println(TerminalText.printable(line));
    }
}
