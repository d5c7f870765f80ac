package io.gokafka.launcher.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.broker.Broker;
import java.util.List;
import java.util.function.IntFunction;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RepeatedLinesTest {
    private static final String LOGGER = "repeated.lines";

    private long now;
    private final RepeatedLines lines = new RepeatedLines(() -> now);

    @Test
    void membersThatTimeOutAreSummedUpByGroupUntilAMinuteIsQuiet() {
        assertEquals(5, admitted(398, RepeatedLinesTest::removal));
        assertEquals(List.of(), lines.dueSummaries());
        assertEquals(
                List.of("INFO 393 similar lines suppressed in 60 s, mostly about billing (295), audit (98);"
                        + " most recent: group billing: removed member m397"),
                afterAMinute());

        assertEquals(0, admitted(1, RepeatedLinesTest::removal));
        assertEquals(
                List.of("INFO 1 similar line suppressed in 60 s; most recent: group audit: removed member m0"),
                afterAMinute());

        assertEquals(List.of(), afterAMinute());
        assertEquals(5, admitted(6, RepeatedLinesTest::removal));
        assertEquals(1, lines.allSummaries().size());
    }

    @Test
    void theSameErrorOfTenThousandPartitionsHidesNoOtherError() {
        IntFunction<LogRecord> stopped =
                i -> line(LOGGER, Level.SEVERE, "replica of t-" + i + " has stopped: no space");
        assertEquals(10, admitted(10_000, stopped));
        assertFalse(lines.admits(stopped.apply(7)));

        assertTrue(lines.admits(line(LOGGER, Level.SEVERE, "replica of t-7 has stopped: wrong checksum")));
        LogRecord ofDefect = stopped.apply(7);
        ofDefect.setThrown(new IllegalStateException());
        assertTrue(lines.admits(ofDefect));
        assertEquals(
                List.of("WARNING 9991 similar lines suppressed in 60 s;"
                        + " most recent: replica of t-7 has stopped: no space"),
                afterAMinute());
    }

    @Test
    void aLoggerAtTheLevelDebugWritesEveryLine() {
        Logger logger = Logger.getLogger(LOGGER + ".debug");
        logger.setLevel(Level.FINE);
        assertEquals(100, admitted(100, _ -> line(logger.getName(), Level.INFO, "again")));
    }

    @Test
    void theCompleteLoggersExistAndWriteEveryLine() {
        for (String logger : RepeatedLines.COMPLETE) {
            if (!logger.endsWith(".")) {
                assertNotNull(Class.forName(Broker.class.getModule(), logger), logger);
            }
            assertEquals(100, admitted(100, _ -> line(logger, Level.WARNING, "again")));
        }
    }

    private long admitted(int count, IntFunction<LogRecord> line) {
        return IntStream.range(0, count).mapToObj(line).filter(lines::admits).count();
    }

    private List<String> afterAMinute() {
        now += RepeatedLines.PERIOD.toNanos();
        return lines.dueSummaries().stream()
                .map(summary -> summary.getLevel() + " " + summary.getMessage())
                .toList();
    }

    private static LogRecord removal(int member) {
        LogRecord line = line(LOGGER, Level.INFO, "group {0}: removed member {1}");
        line.setParameters(new Object[] {member % 4 == 0 ? "audit" : "billing", "m" + member});
        return line;
    }

    private static LogRecord line(String logger, Level level, String message) {
        LogRecord line = new LogRecord(level, message);
        line.setLoggerName(logger);
        return line;
    }
}
