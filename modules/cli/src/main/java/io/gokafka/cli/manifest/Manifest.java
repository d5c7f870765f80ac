package io.gokafka.cli.manifest;

import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.QuotaEntity;
import io.gokafka.api.security.QuotaType;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a file declares, in the file's order. What a part leaves empty stays as the cluster has it. */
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
     * @param unknown the lines of the settings that this program does not know: a plugin's settings, or misspelled names
     */
    public record Topic(
            Place place,
            String name,
            Optional<Integer> partitions,
            Optional<Integer> replicationFactor,
            Map<String, String> settings,
            Map<String, Place> unknown) {}

    /** A share group with the topics of its jobs, and its own settings in the brokers' form. */
    public record Queue(Place place, String name, List<String> topics, Map<String, String> settings) {}

    /**
     * A principal, which may log in by a certificate or a token too.
     *
     * @param hasPassword whether the user is expected to have a password
     */
    public record User(Place place, String name, Optional<Path> passwordFile, boolean hasPassword, List<Acl> acls) {}

    /** The limits of a prefix of topics. The prefix has no star. */
    public record Limits(Place place, String prefix, Map<PrefixLimit, Long> values) {}

    /** The limits of a user, a client id or an address. */
    public record Quota(Place place, QuotaEntity entity, Map<QuotaType, Double> limits) {}
}
