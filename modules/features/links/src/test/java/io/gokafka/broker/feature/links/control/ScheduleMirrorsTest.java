package io.gokafka.broker.feature.links.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.HostPort;
import io.gokafka.api.request.LinkScope;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.links.metadata.LinkRecord.LinkSet;
import io.gokafka.broker.feature.links.metadata.LinkSource;
import io.gokafka.broker.metadata.ClusterImage;
import io.gokafka.broker.metadata.ClusterRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ScheduleMirrorsTest {
    private static final LinkSet LINK = new LinkSet(
            new UUID(1, 1),
            "main",
            new LinkSource("kafka", List.of(new HostPort("source", 1)), Map.of(), "c"),
            LinkScope.ofTopics("mails*"),
            false,
            0);

    @Test
    void aCopyMayDeliverOnlyToATopicOfItsLink() {
        ClusterImage.Topic local = new ClusterImage.Topic(
                new ClusterRecord.TopicCreated("mails-local", new UUID(2, 2), 1, Map.of(), List.of()));
        ClusterImage image =
                new ClusterImage(List.of(), Map.of(local.name(), local), Map.of(local.id(), local.name()), Map.of(), 0);

        ScheduleMirrors.checkTarget(image, LINK, Map.of("schedule.target", "mails"));
        ScheduleMirrors.checkTarget(image, LINK, Map.of("schedule.target", ""));
        for (String foreign : List.of("payments", local.name())) {
            assertThrows(
                    RequestException.class,
                    () -> ScheduleMirrors.checkTarget(image, LINK, Map.of("schedule.target", foreign)));
        }
    }

    @Test
    void nobodyIsAdvisedToCopyTheDeliveriesOfAnOldPrimary() {
        ClusterImage.Topic later = new ClusterImage.Topic(new ClusterRecord.TopicCreated(
                "later", new UUID(2, 2), 1, Map.of("schedule.target", "mails"), List.of()));
        ClusterImage image = new ClusterImage(List.of(), Map.of("later", later), Map.of(), Map.of(), 0);

        assertTrue(ScheduleMirrors.adviceOnLack(image, "later").orElseThrow().contains("overwrite newer schedules"));
        assertTrue(ScheduleMirrors.adviceOnLack(image, "mails").orElseThrow().contains("the same scheduled records"));
        assertEquals(Optional.empty(), ScheduleMirrors.adviceOnLack(image, "orders"));
    }
}
