package io.gokafka.broker.feature.links.control;

import io.gokafka.api.request.LinkScope;
import io.gokafka.broker.transfer.Finding;
import io.gokafka.broker.transfer.PortableStates;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Describes what a link omits by design. Pure. */
final class LeftOut {
    /** The text of the findings that list users. */
    static final String PASSWORDS = "Passwords cannot be copied. Create these users on this cluster";

    private LeftOut() {}

    /** The notes among the findings, plus what the link's flags exclude and what no feature exports. */
    static List<String> sentences(LinkScope scope, Collection<Finding> findings, PortableStates states) {
        List<String> all = new ArrayList<>(Findings.sentences(findings, finding -> !Findings.isMissing(finding)));
        if (findings.stream().noneMatch(finding -> finding.text().equals(PASSWORDS))) {
            all.add("Passwords are not copied.");
        }
        if (scope.groups().isEmpty()) {
            all.add("Groups and queues are not copied because --groups is empty.");
        }
        if (!scope.copiesAcls()) {
            all.add("ACLs are not copied without --acls.");
        }
        if (!scope.copiesQuotas()) {
            all.add("Quotas are not copied without --quotas.");
        }
        all.addAll(states.leftBehind());
        return all;
    }
}
