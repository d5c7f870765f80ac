package io.gokafka.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.beust.jcommander.JCommander;
import com.beust.jcommander.ParameterException;
import io.gokafka.harness.fault.Faults;
import io.gokafka.harness.fault.Schedule;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class OptionsTest {
    private static Options parsed(String... words) {
        Options options = new Options();
        JCommander.newBuilder().addObject(options).build().parse(words);
        options.check();
        return options;
    }

    private static String refusal(String... words) {
        return String.valueOf(
                assertThrows(ParameterException.class, () -> parsed(words)).getMessage());
    }

    @Test
    void aRunIsAMinuteOfEverythingUnlessToldOtherwise() {
        Options options = parsed();
        assertEquals(Duration.ofMinutes(1), options.duration);
        assertEquals("all", options.faults);
        assertEquals(new Setup(3, false, 0), Setup.of(options, 2, true));
    }

    @Test
    void anyTenSeedsInARowHaveEverySetupAndEveryLongFault() {
        for (long first = -20; first < 420; first++) {
            Set<String> seen = new HashSet<>();
            for (long seed = first; seed < first + 10; seed++) {
                Setup setup = Setup.of(parsed(), seed, true);
                seen.addAll(List.of(setup.brokers() + " brokers", "tls " + setup.tls(), setup.processors() + " cores"));
                Schedule.of(seed, Duration.ofMinutes(1), Faults.all()).items().stream()
                        .filter(item -> item.fault().turn().isPresent())
                        .map(item -> item.fault().name())
                        .forEach(name -> seen.add(name.equals("two-down") ? "two of " + setup.brokers() : name));
            }
            assertEquals(
                    Set.of("3 brokers,5 brokers,tls true,tls false,0 cores,16 cores,two of 5,outage,move,remove"
                            .split(",")),
                    seen);
        }
    }

    @Test
    void flagsOverrideTheSeed() {
        for (Setup forced : List.of(new Setup(4, true, 8), new Setup(3, false, 0))) {
            for (long seed = 0; seed < 10; seed++) {
                assertEquals(forced, Setup.of(parsed(forced.flags().split(" ")), seed, true));
            }
        }
    }

    @Test
    void seedChoosesNoTlsBehindProxiesAndNothingForThePipeline() {
        for (long seed = 0; seed < 10; seed++) {
            assertFalse(Setup.of(parsed(), seed, false).tls());
            assertEquals(new Setup(3, false, 0), Setup.of(parsed("--workload", "pipeline"), seed, true));
        }
    }

    @Test
    void timesHaveUnits() {
        assertEquals(Duration.ofSeconds(90), parsed("--duration", "90s").duration);
        assertTrue(refusal("--duration", "soon").contains("'soon'"));
    }

    @Test
    void whatIsOutOfRangeIsRefusedWithTheRange() {
        assertTrue(refusal("--brokers", "6").contains("1 to 5"));
        assertTrue(refusal("--processors", "-1").contains("0 to 256"));
        assertTrue(refusal("--tls", "--plain").contains("exclude"));
        assertTrue(refusal("--seeds", "0").contains("1 or more"));
        assertTrue(refusal("--rate", "0").contains("1 to 100000"));
        assertTrue(refusal("--network", "wifi").contains("namespaces"));
        assertTrue(refusal("--storage", "sqlite").contains("file, rocksdb or mixed"));
    }
}
