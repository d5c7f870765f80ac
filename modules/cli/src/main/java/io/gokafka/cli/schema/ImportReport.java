package io.gokafka.cli.schema;

import java.util.List;

/**
 * What an import did, or would do.
 *
 * @param imported the versions that were added
 * @param present the versions that already existed
 * @param deleted the versions that were soft-deleted to match the source
 * @param settings the settings that were changed
 * @param notes what is omitted by design
 * @param problems what could not be copied
 */
public record ImportReport(
        int imported, int present, int deleted, int settings, List<String> notes, List<String> problems) {}
