package io.gokafka.cli.manifest;

import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a file declares, in file order. Anything that it omits is left unchanged in the cluster. */
public record Manifest(
        Optional<TargetCluster> target,
        List<Topic> topics,
        List<Queue> queues,
        List<User> users,
        List<Quota> quotas,
        List<Limits> limits) {
    /**
     * A topic with its own settings.
     *
     * @param unknown the lines of settings that the CLI does not know, which are either a plugin's or misspelled
     */
    public record Topic(
            Place place,
            String name,
            Optional<Integer> partitions,
            Optional<Integer> replicationFactor,
            Map<String, String> settings,
            Map<String, Place> unknown) {}

    /** A share group with its job topics, and its own settings in the form that brokers use. */
    public record Queue(Place place, String name, List<String> topics, Map<String, String> settings) {}

    /**
     * A principal, which may also authenticate with a certificate or a token.
     *
     * @param hasPassword whether the user is expected to have a password
     */
    public record User(Place place, String name, Optional<Path> passwordFile, boolean hasPassword, List<Acl> acls) {}

    /** The limits of a topic prefix, which is stored without its asterisk. */
    public record Limits(Place place, String prefix, Map<PrefixLimit, Long> values) {}

    /** The quotas of a user, a client ID or an IP address. */
    public record Quota(Place place, QuotaEntity entity, Map<QuotaType, Double> limits) {}
}
