package io.gokafka.broker.feature.tiering.upload;

import io.gokafka.api.request.TieredObject;
import java.util.List;

/** Decides which objects to move into an index object, to keep a list short. Pure. */
final class IndexPlan {
    static final int INDEXED = 64;

    private IndexPlan() {}

    /** The objects for the next index, if any. The first objects stay in the list, because retention deletes them one by one. */
    static List<TieredObject> next(List<TieredObject> objects) {
        int first = objects.size();
        while (first > 0 && !objects.get(first - 1).isIndex()) {
            first--;
        }
        first = first == 0 ? INDEXED : first;
        return objects.size() - first >= INDEXED ? objects.subList(first, first + INDEXED) : List.of();
    }
}
