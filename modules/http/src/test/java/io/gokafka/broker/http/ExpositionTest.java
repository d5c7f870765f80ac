package io.gokafka.broker.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ExpositionTest {
    @Test
    void aLabelDoesNothingToATerminal() {
        assertEquals("\\\\u001b[2J\\\\u000d\\\\u0000\\\\u009b\\\\u202e", label("\033[2J\r\0\233" + (char) 0x202e));
        assertEquals("a\\\"b\\\\users\\nü", label("a\"b\\users\nü"));
    }

    @Test
    void aNameThatLooksSpelledOutHasASeriesOfItsOwn() {
        assertNotEquals(label("\033"), label("\\u001b"));
    }

    private static String label(String value) {
        Exposition out = new Exposition(false);
        out.gauge("members", "Members.").add(1, "group", value);
        String page = new String(out.toAnswer(0).body(), StandardCharsets.UTF_8);
        return page.substring(page.indexOf('"') + 1, page.lastIndexOf('"'));
    }
}
