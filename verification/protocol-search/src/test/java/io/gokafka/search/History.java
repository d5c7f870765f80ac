package io.gokafka.search;

import java.util.List;

/**
 * What has happened in a run, whatever the replicas have forgotten since.
 *
 * @param ledTerms a bit for each term that has had a leader
 * @param committed each entry that any replica has reported as committed, from index 1
 * @param hash of the committed entries
 */
record History(long ledTerms, List<Commit> committed, long hash) {
    static final History EMPTY = new History(0, List.of(), 0);

    /** @param term the term in which the entry was committed */
    record Commit(Entry entry, long term) {}

    static boolean beginsToLead(Status before, Status now) {
        return now.leads() && !(before.leads() && before.term() == now.term());
    }

    boolean hadLeader(long term) {
        return (ledTerms & (1L << term)) != 0;
    }

    History after(Status before, Status now) {
        History next = beginsToLead(before, now) ? new History(ledTerms | (1L << now.term()), committed, hash) : this;
        long term =
                before.leads() ? before.term() : now.term(); // a leader may begin the next term in the step of a commit
        for (int i = committed.size(); i < Math.min(now.commit(), now.log().size()); i++) {
            next = next.committing(new Commit(now.log().get(i), term));
        }
        return next;
    }

    private History committing(Commit commit) {
        long longer = Fingerprint.mix(Fingerprint.mix(hash, commit.entry().hashCode()), commit.term());
        return new History(ledTerms, Lists.plus(committed, commit), longer);
    }
}
