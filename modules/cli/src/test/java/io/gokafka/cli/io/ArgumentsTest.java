package io.gokafka.cli.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.error.CliException;
import io.gokafka.cli.error.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArgumentsTest {
    @Test
    void decodedArgumentsAreKept() {
        assertEquals(
                List.of("produce", "z\u00fcrich?", ""),
                Arguments.checked(new String[] {"produce", "z\u00fcrich?", ""}));
    }

    @Test
    void anArgumentThatTheJvmCouldNotDecodeIsRejected() {
        CliException failure =
                assertThrows(CliException.class, () -> Arguments.checked(new String[] {"produce", "z\ufffdrich"}));

        assertEquals(ExitCode.USAGE, failure.exitCode());
        assertTrue(
                String.valueOf(failure.getMessage()).startsWith("the argument 'z?rich' is not valid"),
                failure.getMessage());
    }
}
