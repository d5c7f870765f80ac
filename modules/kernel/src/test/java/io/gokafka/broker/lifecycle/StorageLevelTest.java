package io.gokafka.broker.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.broker.state.FeatureLevel;
import java.util.List;
import org.junit.jupiter.api.Test;

class StorageLevelTest {
    private static final int NEWEST = FeatureLevel.NEWEST.number();

    private static StorageLevel.Answer answer(int used, int known, boolean holds) {
        return new StorageLevel.Answer(used, known, holds);
    }

    @Test
    void aLevelThatRisesByItselfCountsAsRisen() {
        assertEquals(NEWEST, StorageLevel.decide(List.of(answer(11, NEWEST, false)), 1, false));
    }

    @Test
    void anyHolderAndAnyEarlierVersionKeepTheLevel() {
        assertEquals(11, StorageLevel.decide(List.of(answer(11, NEWEST, false)), 1, true));
        assertEquals(11, StorageLevel.decide(List.of(answer(11, NEWEST, false), answer(11, NEWEST, true)), 1, false));
        assertEquals(11, StorageLevel.decide(List.of(answer(11, NEWEST, false), answer(11, 11, false)), 1, false));
    }

    @Test
    void aLevelThatWasRaisedCountsAlthoughTheSettingHasStayed() {
        assertEquals(NEWEST, StorageLevel.decide(List.of(answer(NEWEST, NEWEST, true)), 1, true));
    }

    @Test
    void aSilentMemberMayHoldTheLevel() {
        assertEquals(11, StorageLevel.decide(List.of(answer(11, NEWEST, false)), 2, false));
        assertEquals(NEWEST, StorageLevel.decide(List.of(answer(NEWEST, NEWEST, false)), 2, false));
    }

    @Test
    void withoutAnAnswerTheOwnSettingDecides() {
        assertEquals(0, StorageLevel.decide(List.of(), 2, true));
        assertEquals(NEWEST, StorageLevel.decide(List.of(), 2, false));
    }
}
