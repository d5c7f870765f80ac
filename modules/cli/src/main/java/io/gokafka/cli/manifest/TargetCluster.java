package io.gokafka.cli.manifest;

import java.util.List;

/**
 * A file's {@code cluster} key.
 *
 * @param allowed the names or IDs of the clusters that the file is for; not empty
 */
public record TargetCluster(Place place, List<String> allowed) {
    /** Rejects an empty value, because an unset template variable must not disable the guard. */
    static TargetCluster read(Yaml value) {
        List<String> allowed = value.items().stream().map(Yaml::text).toList();
        if (allowed.isEmpty() || allowed.stream().anyMatch(String::isBlank)) {
            throw value.place().error("'cluster' is empty; specify the name or ID shown by 'gokafka status'");
        }
        return new TargetCluster(value.place(), allowed);
    }

    /** Throws {@link io.gokafka.cli.error.CliException} for any other cluster. An unnamed cluster has an empty name. */
    public void check(String name, String id) {
        if (!allowed.contains(name) && !allowed.contains(id)) {
            throw place.error("the file is for cluster " + String.join(" or ", allowed) + ", but this cluster has "
                    + (name.isEmpty() ? "no name" : "the name " + name) + " and the ID " + id
                    + "; select the cluster with --context or --bootstrap-server"
                    + (name.isEmpty()
                            ? ", or name this cluster with 'gokafka brokers alter --config cluster.name=NAME'"
                            : ""));
        }
    }
}
