package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.RequestException;
import io.gokafka.broker.feature.links.metadata.LinkRecord;
import io.gokafka.broker.feature.links.metadata.LinksImage;
import io.gokafka.broker.request.ClusterCaller;
import io.gokafka.broker.transfer.Marks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Records in the metadata what one link has copied of one kind of state. Used on the metadata leader. */
record LinkMarks(ClusterCaller cluster, UUID link, String kind) implements Marks {
    /** Twice the maximum number of ACLs in a cluster. */
    private static final int MAX_MARKS = 200_000;

    private static final int CHARACTERS_AT_ONCE = 100_000;

    @Override
    public Set<String> all() {
        return LinksImage.of(cluster.image()).marks(link, kind);
    }

    @Override
    public void change(Collection<String> added, Collection<String> removed) throws InterruptedException {
        Set<String> present = all();
        for (List<String> some : pieces(added.stream().filter(mark -> !present.contains(mark)))) {
            write(new LinkRecord.MarksChanged(link, kind, some, List.of()));
        }
        for (List<String> some : pieces(removed.stream().filter(present::contains))) {
            write(new LinkRecord.MarksChanged(link, kind, List.of(), some));
        }
    }

    private static List<List<String>> pieces(Stream<String> marks) {
        List<List<String>> pieces = new ArrayList<>();
        int room = 0;
        for (String mark : marks.toList()) {
            if (room <= 0) {
                pieces.add(new ArrayList<>());
                room = CHARACTERS_AT_ONCE;
            }
            pieces.getLast().add(mark);
            room -= mark.length() + 1;
        }
        return pieces;
    }

    private void write(LinkRecord.MarksChanged change) throws InterruptedException {
        cluster.change(image -> {
            if (LinksImage.of(image).link(link).isEmpty()) {
                throw new RequestException(ErrorCode.UNKNOWN_LINK, "the link has been deleted");
            }
            if (!change.added().isEmpty()
                    && LinksImage.of(image).marks(link, kind).size()
                                    + change.added().size()
                            > MAX_MARKS) {
                throw LinkErrors.invalid("a link can copy at most " + MAX_MARKS + " entries of " + kind);
            }
            return List.of(change);
        });
    }
}
