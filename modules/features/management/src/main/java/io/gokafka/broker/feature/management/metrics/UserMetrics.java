package io.gokafka.broker.feature.management.metrics;

import io.gokafka.api.request.DescribeUserUsage;
import io.gokafka.broker.extension.FeatureMetrics;
import io.gokafka.broker.http.Exposition;
import io.gokafka.broker.security.quota.UserMeters;
import java.util.List;

/** Each user's usage of this broker. {@link UserMeters} bounds the number of series. */
public record UserMetrics(UserMeters meters) implements FeatureMetrics {
    private static final String USER = "user";

    @Override
    public void writeTo(Exposition out, Collected cluster) {
        List<DescribeUserUsage.User> users = meters.describe();
        out.counter("gokafka_user_in_bytes_total", "Bytes produced to this broker per user, as counted for quotas.");
        out.addEach(users, user -> out.add(user.bytesIn(), USER, user.name()));
        out.counter("gokafka_user_out_bytes_total", "Bytes consumed from this broker per user.");
        out.addEach(users, user -> out.add(user.bytesOut(), USER, user.name()));
        out.gauge("gokafka_user_connections", "Open connections per user.");
        out.addEach(users, user -> out.add(user.connections(), USER, user.name()));
        out.counter("gokafka_user_throttled_seconds_total", "Time each user spent over a quota on this broker.");
        out.addEach(users, user -> out.add(user.throttled().toMillis() / 1e3, USER, user.name()));
    }
}
