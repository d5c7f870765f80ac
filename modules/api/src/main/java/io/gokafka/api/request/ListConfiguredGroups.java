package io.gokafka.api.request;

import java.util.List;

/** Lists the consumer groups that have settings of their own, whether they exist or not. */
public record ListConfiguredGroups() implements Request<ListConfiguredGroups.Result> {
    @Override
    public Destination.AnyBroker destination() {
        return new Destination.AnyBroker();
    }

    /**
     * The groups.
     *
     * @param groups their names, sorted
     */
    public record Result(List<String> groups) implements Response {
        public Result {
            groups = List.copyOf(groups);
        }
    }
}
