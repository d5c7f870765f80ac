package io.gokafka.broker.feature.management.stats;

import io.gokafka.api.request.DescribeUsage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The cluster's rates and each group's lag over the last half hour or more, in memory. Thread-safe. */
public final class History {
    private static final int POINTS = 180;
    private static final long SPACING_MILLIS = 10_000;
    private static final int SERIES_BYTES = POINTS * Double.BYTES + 128;
    private static final long TREND_MILLIS = 300_000;
    private static final long MIN_TREND_MILLIS = 120_000;
    private static final double[] NONE = {};

    /** A value at a time in epoch milliseconds. */
    public record Point(long time, double value) {}

    /** Each series ends at the last of these. */
    private double[] times = NONE;

    private Map<String, double[]> rates = Map.of();
    private Map<String, double[]> lags = Map.of();
    private List<String> growing = List.of();

    private final long maxBytes;

    /** Creates a history limited to its share of the heap. */
    public History() {
        this(StatsBudget.OF_HEAP.history());
    }

    /** The best-{@linkplain GroupLag#rank ranked} groups get a series, as many as fit in {@code maxBytes}. */
    History(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The last point is always the latest poll. It is replaced until it is far enough from the one before. */
    synchronized void add(ClusterStats clusterStats) {
        int last = times.length - 1;
        boolean replaces = last > 0 && Math.abs(times[last] - times[last - 1]) < SPACING_MILLIS;
        DescribeUsage.Traffic traffic = clusterStats.status().rates();
        times = with(times, (double) clusterStats.time(), replaces);
        rates = extended(
                rates,
                Map.of("recordsIn", traffic.recordsIn(), "bytesIn", traffic.bytesIn(), "bytesOut", traffic.bytesOut()),
                replaces);
        Map<String, Double> ranked = new LinkedHashMap<>();
        clusterStats.groups().values().stream()
                .sorted(Comparator.comparingInt(GroupLag::rank))
                .forEachOrdered(
                        group -> ranked.put(group.name(), group.isPartial() ? Double.NaN : (double) group.lag()));
        lags = extended(lags, ranked, replaces);
        growing = lags.entrySet().stream()
                .filter(each -> grows(times, each.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** A series without a current value gets a gap, for example during a coordinator failover, and is dropped once it is all gaps. */
    private Map<String, double[]> extended(Map<String, double[]> all, Map<String, Double> values, boolean replaces) {
        Map<String, double[]> next = new HashMap<>();
        Set<String> names = new LinkedHashSet<>(values.keySet());
        names.addAll(all.keySet());
        long bytes = 0;
        for (String name : names) {
            bytes += SERIES_BYTES + 2L * name.length();
            if (bytes > maxBytes) {
                break;
            }
            double[] series = with(all.getOrDefault(name, NONE), values.getOrDefault(name, Double.NaN), replaces);
            if (values.containsKey(name) || !Arrays.stream(series).allMatch(Double::isNaN)) {
                next.put(name, series);
            }
        }
        return next;
    }

    private static double[] with(double[] series, double value, boolean replaces) {
        double[] next = series;
        if (series.length == POINTS && !replaces) {
            System.arraycopy(series, 1, series, 0, POINTS - 1);
        } else if (series.length == 0 || !replaces) {
            next = Arrays.copyOf(series, series.length + 1);
        }
        next[next.length - 1] = value;
        return next;
    }

    /** The rates, by the names of their fields. */
    public synchronized Map<String, List<Point>> rates() {
        Map<String, List<Point>> all = new TreeMap<>();
        rates.forEach((name, series) -> all.put(name, points(series)));
        return all;
    }

    /** The lag of a group over all its topics. */
    public synchronized List<Point> lag(String group) {
        return points(lags.getOrDefault(group, NONE));
    }

    /** The groups whose lag {@linkplain #grows grows}, by name. */
    public synchronized List<String> growing() {
        return growing;
    }

    /**
     * Whether the lag has grown throughout the last five minutes, or at least two. That time is split into thirds. Each third's lowest lag
     * must exceed the previous third's, and the last third's must exceed the highest of the first. Bursts that a group catches up on
     * therefore do not count.
     */
    static boolean grows(double[] times, double[] lags) {
        int skipped = times.length - lags.length;
        double last = times[times.length - 1];
        int first = lags.length - 1;
        while (first > 0 && last - times[skipped + first - 1] <= TREND_MILLIS) {
            first--;
        }
        double begin = times[skipped + first];
        if (last - begin < MIN_TREND_MILLIS) {
            return false;
        }
        DoubleSummaryStatistics[] thirds = {
            new DoubleSummaryStatistics(), new DoubleSummaryStatistics(), new DoubleSummaryStatistics()
        };
        for (int i = first; i < lags.length; i++) {
            if (!Double.isNaN(lags[i])) {
                thirds[Math.clamp((long) (3 * (times[skipped + i] - begin) / (last - begin)), 0, 2)].accept(lags[i]);
            }
        }
        return thirds[2].getCount() > 0
                && thirds[0].getMin() < thirds[1].getMin()
                && thirds[1].getMin() < thirds[2].getMin()
                && thirds[0].getMax() < thirds[2].getMin();
    }

    private List<Point> points(double[] series) {
        int first = times.length - series.length;
        return IntStream.range(0, series.length)
                .filter(i -> !Double.isNaN(series[i]))
                .mapToObj(i -> new Point((long) times[first + i], series[i]))
                .toList();
    }
}
