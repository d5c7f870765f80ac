package io.gokafka.search;

import io.gokafka.raft.replica.CatchUpBudget;

/** The consensus engines that the search runs. */
enum Engine {
    BUILTIN("builtin"),
    LIBRARY("jgroups-raft");

    private final String plugin;

    Engine(String plugin) {
        this.plugin = plugin;
    }

    DrivenReplica open(int number, Scenario scenario, Disk disk, CatchUpBudget catchUp) {
        return switch (this) {
            case BUILTIN -> new DrivenBuiltin(number, scenario, disk, catchUp);
            case LIBRARY -> new DrivenLibrary(number, scenario, disk, catchUp);
        };
    }

    @Override
    public String toString() {
        return plugin;
    }
}
