package io.gokafka.api.request;

import java.util.List;

/** Lists the groups that the responding broker coordinates. Just after a coordinator change, two brokers may list the same group. */
public record ListGroups() implements Request<ListGroups.Result> {
    @Override
    public Destination.ChosenBroker destination() {
        return new Destination.ChosenBroker();
    }

    /** The groups, sorted by name. */
    public record Result(List<Group> groups) implements Response {
        public Result {
            groups = List.copyOf(groups);
        }
    }

    /**
     * A group.
     *
     * @param name its name
     * @param state its state
     * @param members its number of members
     * @param type its group protocol
     * @param protocolType the members' protocol type, usually {@code consumer}; empty if it has never had a member
     */
    public record Group(String name, GroupState state, int members, GroupType type, String protocolType) {}
}
