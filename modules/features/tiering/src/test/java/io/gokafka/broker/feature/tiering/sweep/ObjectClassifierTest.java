package io.gokafka.broker.feature.tiering.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.feature.tiering.sweep.ObjectClassifier.Verdict;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The leader of term 7 has the offsets from 15 on. Term 5 ends at offset 40. */
final class ObjectClassifierTest {
    private static final TieredObject FIRST = object(10, 20, 5, 1, 0);
    private static final TieredObject INDEX = object(20, 40, 5, 8, 2);
    private static final TieredObject LAST = object(40, 50, 7, 9, 0);
    private static final List<TierList.Term> TERMS = List.of(new TierList.Term(5, 10), new TierList.Term(7, 40));
    private static final TierList LIST = new TierList(10, 15, 20, List.of(FIRST, INDEX, LAST), TERMS, List.of());
    private static final ObjectClassifier JUDGE = new ObjectClassifier(LIST, 15, 7, TERMS, Agreement.NONE);

    private static TieredObject object(long from, long end, long term, long number, int objects) {
        return new TieredObject(from, end, term, number, 100 * from + number, 1, 0, 1, 0, 0, objects);
    }

    private static ObjectName other(long from, long end, long term, long number, boolean isIndex) {
        return new ObjectName(from, end, term, number, -1, isIndex);
    }

    @Test
    void listedObjectsAndThoseThatMayBeListedAreNeeded() {
        LIST.objects().forEach(each -> assertEquals(Verdict.NEEDED, JUDGE.verdictOn(ObjectName.of(each))));
        assertEquals(Verdict.NEEDED, JUDGE.verdictOn(other(50, 60, 7, 10, false)), "an upload before its change");
        assertEquals(Verdict.NEEDED, JUDGE.verdictOn(other(40, 50, 7, 10, true)), "an index before its change");
        assertEquals(Verdict.NEEDED, JUDGE.verdictOn(other(0, 20, 5, 2, true)), "an opened index");
        assertEquals(Verdict.ASK_INDEX, JUDGE.verdictOn(other(20, 30, 5, 2, false)));
    }

    @Test
    void deletedAndOvertakenObjectsAreUnlisted() {
        assertEquals(Verdict.UNLISTED, JUDGE.verdictOn(other(0, 15, 5, 0, false)));
        assertEquals(Verdict.UNLISTED, JUDGE.verdictOn(other(40, 45, 7, 9, false)), "another upload has its number");
        assertEquals(Verdict.UNLISTED, JUDGE.verdictOn(other(20, 40, 5, 7, true)), "another index has its objects");
        assertEquals(
                Verdict.UNLISTED,
                new ObjectClassifier(LIST, 15, 8, TERMS, Agreement.NONE).verdictOn(other(50, 60, 7, 10, false)),
                "its term has ended");
    }

    @Test
    void onlyObjectsThatTheLogCannotHaveMadeShowARecovery() {
        assertFalse(JUDGE.showsRecovery(other(30, 40, 5, 3, false)));
        assertFalse(JUDGE.showsRecovery(other(50, 60, 7, 10, false)));
        assertTrue(JUDGE.showsRecovery(other(30, 41, 5, 3, false)), "term 5 had more records");
        assertTrue(JUDGE.showsRecovery(other(50, 60, 8, 10, false)), "there was a later term");
        assertTrue(new ObjectClassifier(LIST, 15, 70_000, TERMS, Agreement.NONE).showsRecovery(ObjectName.of(FIRST)));
    }

    @Test
    void anAgreementCoversEarlierRecoveriesOnly() {
        Agreement agreed = new Agreement(7, Set.of(-1L));
        assertTrue(JUDGE.needsAgreement(other(50, 60, 7, 10, false)));
        assertFalse(JUDGE.needsAgreement(ObjectName.of(LAST)));
        assertTrue(
                new ObjectClassifier(LIST, 15, 7, TERMS, agreed).showsRecovery(new ObjectName(30, 41, 5, 3, 2, false)),
                "a later restore has gone back before the agreement");
        assertFalse(new ObjectClassifier(LIST, 15, 7, TERMS, agreed).showsRecovery(other(30, 41, 5, 3, false)));
        assertFalse(new ObjectClassifier(LIST, 15, 7, TERMS, agreed).showsRecovery(other(50, 60, 8, 10, false)));
        assertFalse(new ObjectClassifier(LIST, 15, 70_000, TERMS, new Agreement(70_000, Set.of()))
                .showsRecovery(ObjectName.of(FIRST)));
        assertTrue(new ObjectClassifier(LIST, 15, 140_000, TERMS, new Agreement(70_000, Set.of()))
                .showsRecovery(ObjectName.of(FIRST)));
    }
}
