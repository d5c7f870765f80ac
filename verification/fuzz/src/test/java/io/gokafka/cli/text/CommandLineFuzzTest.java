package io.gokafka.cli.text;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.cli.error.CliException;
import io.gokafka.cli.io.RecordLines;
import io.gokafka.fuzz.Fuzz;
import io.gokafka.fuzz.SampleBatches;
import java.io.ByteArrayInputStream;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What users type, or pipe into a command. */
@Tag("long")
class CommandLineFuzzTest {
    @Test
    void template() throws Exception {
        Fuzz.ofText("template", RecordTemplate::parse)
                .refusesWith(IllegalArgumentException.class)
                .samples("%t-%p\\t%k %% %v\\n", "key, offset,value")
                .run();
    }

    @Test
    void headers() throws Exception {
        Fuzz.ofText("header-list", HeaderList::parse)
                .refusesWith(IllegalArgumentException.class)
                .samples("a=1, b=,c=x=y")
                .run();
    }

    @Test
    void startPosition() throws Exception {
        Clock clock = Clock.fixed(Instant.ofEpochMilli(SampleBatches.TIME), ZoneOffset.UTC);
        Fuzz.ofText("start-position", text -> {
                    StartPosition position = StartPosition.parse(text, clock);
                    return position instanceof StartPosition.AtOffset ? position : position.query();
                })
                .refusesWith(IllegalArgumentException.class)
                .samples("end", "17", "-30m", "-7000d", "2025-06-01", "+100000000-06-01", "2025-06-01T12:00:00+02:00")
                .refuses("+300000000-06-01")
                .run();
    }

    @Test
    void lines() throws Exception {
        RecordLines.Form form = new RecordLines.Form("the input", Optional.of(new byte[] {':'}), false, false);
        String text = "\ufeffkey:value\r\n\n:\u00e9\ud83d\ude00\nlast:";
        Fuzz.of("record-lines", bytes -> {
                    RecordLines lines = new RecordLines(new ByteArrayInputStream(bytes), form, _ -> {});
                    int count = 0;
                    while (lines.next() != null) {
                        count++;
                    }
                    return count;
                })
                .refusesWith(CliException.class)
                .samples(List.of(text.getBytes(UTF_8), text.getBytes(UTF_16LE)))
                .inputs(1000)
                .run();
    }
}
