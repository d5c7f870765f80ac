package io.gokafka.broker.transfer;

import java.util.List;

/**
 * What an import has come to.
 *
 * @param entries how many offsets, settings, schemas, ACLs or quotas of the other cluster were looked at
 */
public record ImportReport(int entries, List<Finding> findings) {
    public ImportReport {
        findings = List.copyOf(findings);
    }
}
