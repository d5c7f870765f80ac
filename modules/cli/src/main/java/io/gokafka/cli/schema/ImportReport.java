package io.gokafka.cli.schema;

import java.util.List;

/**
 * What an import has done, or would do.
 *
 * @param imported the versions that were added
 * @param present the versions that were here already
 * @param deleted the versions that were softly deleted, as they are at the source
 * @param settings the settings that were changed
 * @param notes what is left out by design
 * @param problems what could not be copied
 */
public record ImportReport(
        int imported, int present, int deleted, int settings, List<String> notes, List<String> problems) {}
