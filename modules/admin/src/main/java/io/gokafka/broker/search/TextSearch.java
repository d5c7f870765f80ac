package io.gokafka.broker.search;

import java.util.List;
import java.util.function.Predicate;

/** Searches a text in linear time. Immutable. */
public interface TextSearch extends Predicate<String> {
    /** The range from {@code start} to {@code end} (exclusive), in UTF-16 units. */
    record Hit(int start, int end) {}

    /** The first {@code most} hits, which are nonempty and do not overlap. */
    List<Hit> hits(String text, int most);
}
