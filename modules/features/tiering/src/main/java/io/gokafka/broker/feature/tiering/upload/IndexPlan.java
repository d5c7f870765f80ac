package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.request.TieredObject;
import java.util.List;

/** Decides which objects move into an index object, so that a list stays short. Pure. */
final class IndexPlan {
    static final int INDEXED = 64;

    private IndexPlan() {}

    /** The objects for the next index; empty for none. The first objects stay in the list, because retention deletes them one by one. */
    static List<TieredObject> next(List<TieredObject> objects) {
        int first = objects.size();
        while (first > 0 && !objects.get(first - 1).isIndex()) {
            first--;
        }
        first = first == 0 ? INDEXED : first;
        return objects.size() - first >= INDEXED ? objects.subList(first, first + INDEXED) : List.of();
    }
}
