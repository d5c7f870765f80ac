package io.gokafka.broker.transfer;

import java.util.List;

/**
 * The result of an import.
 *
 * @param entries the number of the other cluster's offsets, settings, schemas, ACLs or quotas that were examined
 * @param heapBytes in a dry run, how much heap the import would take; see {@link PortableState#checkRoom}
 */
public record ImportReport(int entries, List<Finding> findings, long heapBytes) {
    public ImportReport {
        findings = List.copyOf(findings);
    }

    /** The result of an import that does not count its heap usage. */
    public ImportReport(int entries, List<Finding> findings) {
        this(entries, findings, 0);
    }
}
