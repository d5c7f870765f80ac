package io.gokafka.broker.feature.links.control;

import io.gokafka.broker.text.Printable;
import io.gokafka.broker.transfer.Finding;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Turns findings into sentences. Pure. */
final class Findings {
    /** Thousands of groups may fail in the same way. */
    private static final int MAX_SENTENCES = 10;

    private Findings() {}

    /** Whether this cluster is missing something that the source has. */
    static boolean isMissing(Finding finding) {
        return finding.kind() != Finding.Kind.NOTE;
    }

    static boolean needsOperator(Finding finding) {
        return finding.kind() == Finding.Kind.MISSING || finding.kind() == Finding.Kind.OBSTACLE;
    }

    /** One sentence for each distinct text among the selected findings. */
    static List<String> sentences(Collection<Finding> findings, Predicate<Finding> chosen) {
        return sentences(findings, chosen, MAX_SENTENCES);
    }

    static List<String> sentences(Collection<Finding> findings, Predicate<Finding> chosen, int most) {
        Map<String, Set<String>> itemsByText = new TreeMap<>();
        findings.stream()
                .filter(chosen)
                .forEach(finding -> itemsByText
                        .computeIfAbsent(finding.text(), _ -> new TreeSet<>())
                        .add(finding.item()));
        List<String> sentences = new ArrayList<>();
        itemsByText.entrySet().stream()
                .limit(most)
                .forEach(each -> sentences.add(sentence(each.getKey(), each.getValue())));
        if (itemsByText.size() > most) {
            sentences.add(LinkErrors.plural(itemsByText.size() - most, "more finding") + " omitted.");
        }
        return sentences;
    }

    private static String sentence(String text, Set<String> items) {
        items.remove("");
        String listed = items.size() == 1 ? Printable.message(items.iterator().next()) : LinkErrors.some(items);
        return Printable.message(text) + (items.isEmpty() ? "" : ": " + listed) + ".";
    }
}
