package io.gokafka.broker.feature.tiering.sweep;

import io.gokafka.api.consensus.ReplicaGroup;
import io.gokafka.api.request.TieredObject;
import io.gokafka.broker.tier.ObjectName;
import io.gokafka.broker.tier.TierList;
import java.util.List;
import java.util.Optional;

/**
 * Classifies a partition's stored objects against the committed state of a confirmed leader. Pure.
 *
 * @param term the leader's term
 * @param terms where each term begins in the partition's log
 */
record ObjectClassifier(TierList list, long logStart, long term, List<TierList.Term> terms, Agreement agreement) {
    /** What is known about an object. */
    enum Verdict {
        /** The object is in the list, or may still be added. */
        NEEDED,
        /** The object will never be in the list. */
        UNLISTED,
        /** The object is within an index's range. It is needed if that index lists it, and unlisted otherwise. */
        ASK_INDEX
    }

    Verdict verdictOn(ObjectName object) {
        if (object.end() <= logStart || object.term() > term) {
            return Verdict.UNLISTED;
        }
        if (object.term() == term && object.number() >= list.changes()) {
            return Verdict.NEEDED; // its change may still be committed
        }
        if (object.isIndex() && object.from() <= logStart) {
            return Verdict.NEEDED; // the leader has expanded this index, but a lagging replica may still list it
        }
        Optional<TieredObject> listed = listedAt(object);
        if (listed.filter(each -> each.id() == object.id()).isPresent()) {
            return Verdict.NEEDED;
        }
        return listed.filter(TieredObject::isIndex).isPresent() && !object.isIndex()
                ? Verdict.ASK_INDEX
                : Verdict.UNLISTED;
    }

    /** The listed object that contains an object's last offset. */
    Optional<TieredObject> listedAt(ObjectName object) {
        return list.from(object.end() - 1).stream().findFirst();
    }

    /**
     * Whether an object indicates that the log may have lost committed records. Unclean elections and recoveries skip many terms. Restored
     * data directories skip none, but a leader uploads only committed records, so no later term can begin within its objects.
     */
    boolean showsRecovery(ObjectName object) {
        long agreedTerm = agreement.term() <= term ? agreement.term() : 0;
        return ReplicaGroup.wasLedAloneBetween(Math.max(object.term(), agreedTerm), term)
                || (!agreement.covers(object) && contradictsTerms(object));
    }

    /** Whether an object may belong to a lost history, and so may indicate the same recovery again later. */
    boolean needsAgreement(ObjectName object) {
        boolean isListed = listedAt(object)
                .filter(each -> each.id() == object.id() || each.isIndex())
                .isPresent();
        return contradictsTerms(object) || object.number() >= list.changes() || (!isListed && object.end() > logStart);
    }

    private boolean contradictsTerms(ObjectName object) {
        return object.term() > term
                || terms.stream().anyMatch(later -> later.term() > object.term() && later.offset() < object.end());
    }
}
