package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.args.CommonFlags;
import io.gokafka.cli.io.Output;
import io.gokafka.cli.text.Json;
import io.gokafka.cli.text.Table;
import io.gokafka.common.text.TerminalText;
import java.util.List;
import java.util.function.Supplier;

/** The {@code --output} flag. */
public final class OutputOptions implements CommonFlags {
    /** The output format. */
    enum Form {
        TEXT,
        JSON
    }

    @Parameter(
            names = "--output",
            order = 90,
            placeholder = "text|json",
            description = "Output format: human-readable text or JSON (default text)")
    private Form form = Form.TEXT;

    public boolean isJson() {
        return form == Form.JSON;
    }

    /** Prints a table, or a {@link Json} view. Only the one that is printed is built. */
    public void show(Output out, Supplier<Table> table, Supplier<?> view) {
        if (isJson()) {
            out.line(Json.of(view.get()));
        } else {
            out.text(table.get().render());
        }
    }

    /** Prints text, or a {@link Json} view. */
    public void showLine(Output out, String text, Supplier<?> view) {
        out.line(isJson() ? Json.of(view.get()) : TerminalText.printableLines(text));
    }

    /** Prints one item. */
    public interface Action<T> {
        void show(T item) throws InterruptedException;
    }

    /** Runs an action that prints one document per item. Several JSON documents are wrapped in an array. */
    public <T> void each(Output out, List<T> items, Action<T> action) throws InterruptedException {
        boolean isArray = isJson() && items.size() > 1;
        for (int i = 0; i < items.size(); i++) {
            if (isArray) {
                out.text(i == 0 ? "[" : ",");
            }
            action.show(items.get(i));
            out.flush();
        }
        if (isArray) {
            out.line("]");
        }
    }
}
