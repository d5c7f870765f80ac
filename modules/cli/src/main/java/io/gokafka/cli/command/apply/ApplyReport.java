package io.gokafka.cli.command.apply;

import io.gokafka.cli.command.shared.OutputOptions;
import io.gokafka.cli.io.BrokenPipeException;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.Texts;
import java.util.List;

/** Prints a plan and its outcome, as text or JSON. For one thread. */
record ApplyReport(Output out, OutputOptions output, List<Step> steps, List<String> objections, Remarks remarks) {
    void print(Step step) {
        if (!output.isJson()) {
            write(() -> step.lines().forEach(line -> out.line(Texts.printable(line))));
        }
    }

    void summarise(String text, boolean hasChanged) {
        write(() -> output.showLine(
                out,
                text,
                json -> json.object()
                        .name("changed")
                        .value(hasChanged)
                        .field("changes", steps.size())
                        .strings(
                                "diff",
                                steps.stream()
                                        .flatMap(step -> step.lines().stream())
                                        .toList())
                        .strings("needsForce", objections)
                        .strings("remaining", remarks.remaining())
                        .strings("unchecked", remarks.unchecked())
                        .endObject()));
    }

    private void write(Runnable writing) {
        try {
            writing.run();
            out.flush();
        } catch (BrokenPipeException _) {
            // A reader such as "head" must not turn half a run, a refusal or drift into success.
        }
    }
}
