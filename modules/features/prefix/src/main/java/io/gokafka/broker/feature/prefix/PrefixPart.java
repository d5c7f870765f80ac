package io.gokafka.broker.feature.prefix;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.PrefixLimit;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import io.gokafka.broker.metadata.MetadataPart;
import io.gokafka.broker.metadata.TopicPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The prefix limits in the cluster metadata. */
public final class PrefixPart implements MetadataPart {
    @Override
    public Optional<MetadataPart.State> newState() {
        return Optional.of(new Replayed());
    }

    @Override
    public void checkPlan(ClusterImage image, TopicPlan plan) {
        LimitRules.firstViolation(image, Prefixes.of(image), plan).ifPresent(violation -> {
            throw new RequestException(ErrorCode.STATE_LIMIT_REACHED, violation.message());
        });
    }

    @Override
    public long maxRetentionMillis(ClusterImage image, String topic) {
        return Prefixes.of(image).covering(topic).stream()
                .mapToLong(prefix -> prefix.limit(PrefixLimit.MAX_RETENTION))
                .reduce(Long.MAX_VALUE, Math::min);
    }

    private static final class Replayed implements MetadataPart.State {
        private Prefixes prefixes = Prefixes.NONE;

        @Override
        public Map<MetadataPart.Kind, MetadataPart.Reader> readers() {
            return Map.of(Prefix.KIND, Prefix::read);
        }

        @Override
        public void apply(ClusterRecord change) {
            if (change instanceof Prefix prefix) {
                prefixes = prefixes.with(prefix);
            }
        }

        @Override
        public Prefixes view() {
            return prefixes;
        }

        @Override
        public List<ClusterRecord> records() {
            return List.copyOf(prefixes.all());
        }
    }
}
