package io.gokafka.cli.command.apply;

import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.io.BrokenPipeException;
import io.gokafka.cli.io.Output;
import io.gokafka.common.text.TerminalText;
import java.util.Collection;
import java.util.List;

/** Prints a plan and its outcome as text or JSON. Not thread-safe. */
record ApplyReport(Output out, OutputOptions output, List<Step> steps, List<String> forceReasons, PlanNotes notes) {
    void print(Step step) {
        if (!output.isJson()) {
            write(() -> step.lines().forEach(line -> out.line(TerminalText.printable(line))));
        }
    }

    void summarize(String text, boolean hasChanged) {
        write(() -> output.showLine(
                out,
                text,
                () -> new ReportJson(
                        hasChanged,
                        steps.size(),
                        steps.stream().flatMap(step -> step.lines().stream()).toList(),
                        forceReasons,
                        notes.remaining(),
                        notes.unchecked())));
    }

    private void write(Runnable writing) {
        try {
            writing.run();
            out.flush();
        } catch (BrokenPipeException _) {
            // A reader such as "head" must not turn a partial run, a rejection or drift into success.
        }
    }

    private record ReportJson(
            boolean changed,
            int changes,
            List<String> diff,
            Collection<String> needsForce,
            Collection<String> remaining,
            Collection<String> unchecked) {}
}
