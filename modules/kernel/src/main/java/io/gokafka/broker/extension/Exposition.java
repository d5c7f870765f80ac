package io.gokafka.broker.extension;

import io.gokafka.broker.http.HttpAnswer;

/** Writes Prometheus' text format 0.0.4, or OpenMetrics 1.0. A family is begun, and then its samples are added. For one thread. */
public final class Exposition {
    private final StringBuilder text = new StringBuilder();
    private final boolean openMetrics;
    private String name = "";

    public Exposition(boolean openMetrics) {
        this.openMetrics = openMetrics;
    }

    public Exposition gauge(String family, String help) {
        return begin(family, family, "gauge", help);
    }

    /** The name ends with {@code _total}. */
    public Exposition counter(String family, String help) {
        return begin(openMetrics ? family.substring(0, family.lastIndexOf('_')) : family, family, "counter", help);
    }

    public Exposition untyped(String family, String help) {
        return begin(family, family, openMetrics ? "unknown" : "untyped", help);
    }

    public Exposition histogram(String family, String help) {
        return begin(family, family, "histogram", help);
    }

    private Exposition begin(String family, String ofSamples, String type, String help) {
        name = ofSamples;
        text.append("# HELP " + family + " " + help + "\n# TYPE " + family + " " + type + "\n");
        return this;
    }

    /** Adds a sample; {@code labels} are names and values in turn. */
    public void add(Number value, String... labels) {
        part("", value, labels);
    }

    /** The same under the family's name with a suffix. */
    public void part(String suffix, Number value, String... labels) {
        text.append(name).append(suffix);
        for (int i = 0; i < labels.length; i += 2) {
            text.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"");
            text.append(labels[i + 1]
                            .replace("\\", "\\\\")
                            .replace("\"", "\\\"")
                            .replace("\n", "\\n")
                            .replace("\0", "\\\\u0000"))
                    .append('"');
        }
        text.append(labels.length == 0 ? " " : "} ");
        if (value.doubleValue() == (double) value.longValue()) {
            text.append(value.longValue());
        } else {
            text.append(value.doubleValue());
        }
        text.append('\n');
    }

    public HttpAnswer toAnswer() {
        String type = openMetrics ? "application/openmetrics-text; version=1.0.0" : "text/plain; version=0.0.4";
        return HttpAnswer.of(
                HttpAnswer.OK,
                type + "; charset=utf-8",
                text.append(openMetrics ? "# EOF\n" : "").toString());
    }
}
