package io.gokafka.broker.feature.links.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.CopyStatus;
import io.gokafka.api.source.Outcome;
import io.gokafka.api.source.SourceLogs;
import io.gokafka.api.source.SourceTopics;
import io.gokafka.broker.metadata.ClusterRecord.CopySet;
import io.gokafka.broker.metadata.CopyState;
import io.gokafka.broker.text.Wildcards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pure decisions of links. */
final class LinkPoliciesTest {
    private static final UUID ID = new UUID(1, 1);
    private static final TopicPartition FIRST = new TopicPartition("t", 0);

    @Test
    void aStarStandsForAnyCharacters() {
        Wildcards patterns = new Wildcards(List.of("ab*ba", "x*y*z", "a.b"));
        assertEquals(
                List.of("abba", "ab-ba", "xzyz", "a.b"),
                Stream.of("abba", "aba", "ab-ba", "xzyz", "xzy", "a.b", "a-b")
                        .filter(patterns)
                        .toList());
    }

    @Test
    void aPromotionNeedsEqualEndsAndNoOpenTransaction() {
        assertEquals(Optional.empty(), PromotionRules.obstacle(copy(false), bounds(ID, 10, 10)));
        assertTrue(PromotionRules.obstacle(copy(false), bounds(ID, 12, 12))
                .orElseThrow()
                .why()
                .contains("2 offsets"));
        assertTrue(PromotionRules.obstacle(copy(false), bounds(ID, 9, 9)).isPresent());
        assertTrue(PromotionRules.obstacle(copy(false), bounds(ID, 8, 10)).isPresent());
        assertTrue(PromotionRules.obstacle(copy(true), bounds(ID, 10, 10)).isPresent());
        assertTrue(PromotionRules.obstacle(copy(false), bounds(new UUID(2, 2), 10, 10))
                .isPresent());
        assertTrue(PromotionRules.obstacle(new MirrorTopic(copy(false).record(), 1, List.of()), bounds(ID, 10, 10))
                .isPresent());
    }

    @Test
    void aRememberedEndDoesNotStandInForANewLeadersLookAtTheSource() {
        OptionalLong none = OptionalLong.empty();
        CopyStatus fresh = new CopyStatus(ID, 0, CopyStatus.State.COPYING, 10, none, false, 0, "", none);
        CopyStatus collected = LeaderPoller.withKnownEnd(fresh, 10L, Optional.of(CopyState.CATCHING_UP));
        assertTrue(PromotionRules.obstacle(
                        new MirrorTopic(copy(false).record(), 1, List.of(collected)), bounds(ID, 10, 10))
                .isPresent());
        assertEquals(
                OptionalLong.of(12),
                LeaderPoller.withKnownEnd(fresh, 12L, Optional.of(CopyState.SEALING))
                        .sourceEnd());
    }

    @Test
    void aPromotionNamesTheOffsetsThatItLoses() {
        assertEquals(List.of(), PromotionRules.losses(copy(false), bounds(ID, 10, 10), true));
        assertEquals(
                List.of("Lost: 2 offsets present only at the source (partition 0 from 10 to 11)."),
                PromotionRules.losses(copy(false), bounds(ID, 12, 12), false));
    }

    @Test
    void aPromotionCountsUpToTheHighestKnownSourceEnd() {
        CopyStatus status = new CopyStatus(
                ID, 0, CopyStatus.State.COPYING, 10, OptionalLong.of(13), false, 0, "", OptionalLong.empty());
        MirrorTopic behind = new MirrorTopic(copy(false).record(), 1, List.of(status));
        assertTrue(PromotionRules.obstacle(behind, bounds(ID, 10, 10))
                .orElseThrow()
                .why()
                .contains("3 offsets"));
        assertEquals(
                List.of("Lost: 3 offsets present only at the source (partition 0 from 10 to 12)."),
                PromotionRules.losses(behind, bounds(ID, 10, 10), true));
    }

    @Test
    void aCopyHasTheDelayOfItsSource() {
        Map<String, String> delayed = Map.of("delivery.delay.ms", "5", "message.timestamp.type", "LogAppendTime");
        assertEquals(
                delayed, CopiedSettings.ofNewMirror(new SourceTopics.Settings(delayed, Set.of()), false, false, 1));
        assertEquals(
                Map.of(),
                CopiedSettings.ofNewMirror(
                        new SourceTopics.Settings(Map.of("delivery.delay.ms", "0"), Set.of()), false, false, 1));
    }

    @Test
    void noSettingOfKafkaShortensTheRetention() {
        SourceTopics.Settings source = new SourceTopics.Settings(
                Map.of("cleanup.policy", "", "retention.ms", "5", "min.insync.replicas", "2", "flush.ms", "1"),
                Set.of());
        assertEquals(
                Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1"),
                CopiedSettings.ofNewMirror(source, false, false, 1));
        assertEquals("2", CopiedSettings.ofNewMirror(source, false, false, 3).get("min.insync.replicas"));
    }

    @Test
    void aCopyIsTieredAsItsSourceUntilTheCopyHasASwitchOfItsOwn() {
        Map<String, String> tiered = Map.of("remote.storage.enable", "true", "local.retention.ms", "5");
        SourceTopics.Settings source = new SourceTopics.Settings(tiered, Set.of("remote.storage.enable"));
        assertEquals(tiered, CopiedSettings.ofNewMirror(source, false, true, 1));
        assertEquals(Map.of(), CopiedSettings.ofNewMirror(source, false, false, 1));
        assertEquals(
                List.of("remote.storage.enable=true"),
                CopiedSettings.of(source, false, false).leftOut());

        Map<String, String> off = Map.of("remote.storage.enable", "false", "remote.log.delete.on.disable", "true");
        Map<String, String> mirror = new HashMap<>(off);
        CopiedSettings.of(source, false, true).applyTo(mirror);
        assertEquals(off, mirror);
        mirror = new HashMap<>(tiered);
        CopiedSettings.of(new SourceTopics.Settings(off, off.keySet()), false, true)
                .applyTo(mirror);
        assertEquals(tiered, mirror);
    }

    @Test
    void aCopyDemandsSchemaIdsOnlyWithTheSourcesSchemas() {
        String name = "confluent.value.schema.validation";
        SourceTopics.Settings source = new SourceTopics.Settings(Map.of(name, "true"), Set.of(name));
        assertEquals(
                new CopiedSettings(Map.of(), Set.of(), List.of(name + "=true"), Map.of()),
                CopiedSettings.of(source, false, false));
        assertEquals(
                new CopiedSettings(Map.of(name, "true"), Set.of(), List.of(), Map.of()),
                CopiedSettings.of(source, true, false));
    }

    @Test
    void aCopyTakesDeadLettersAndCompressesAsItsSourceDoes() {
        Map<String, String> set = Map.of("errors.deadletterqueue.group.enable", "true", "compression.type", "zstd");
        assertEquals(
                new CopiedSettings(set, Set.of(), List.of(), Map.of()),
                CopiedSettings.of(new SourceTopics.Settings(set, set.keySet()), false, false));
        assertEquals(
                Set.of("errors.deadletterqueue.group.enable"),
                CopiedSettings.of(new SourceTopics.Settings(set, Set.of()), false, false)
                        .unset());
    }

    private static MirrorTopic copy(boolean isOpen) {
        CopyStatus status = new CopyStatus(
                ID, 0, CopyStatus.State.COPYING, 10, OptionalLong.of(10), isOpen, 0, "", OptionalLong.empty());
        return new MirrorTopic(new CopySet(ID, "t", ID, Optional.of(ID)), 1, List.of(status));
    }

    private static Map<TopicPartition, Outcome<SourceLogs.Bounds>> bounds(UUID topic, long stable, long end) {
        return Map.of(FIRST, new Outcome.Answered<>(new SourceLogs.Bounds(topic, 0, stable, end)));
    }
}
