package io.gokafka.cli.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.gokafka.common.text.TerminalText;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void textIsAlignedToTheLeftAndNumbersToTheRight() {
        Table table = Table.of("NAME", "COUNT", "NOTE").row("a", 5, "x").row("longer", 1234, "");

        assertEquals("""
                NAME    COUNT  NOTE
                a           5  x
                longer   1234  -
                """, table.render());
    }

    @Test
    void tableWithoutRowsHasItsHeadings() {
        assertEquals("A  B\n", Table.of("A", "B").render());
    }

    @Test
    void whatWouldActOnATerminalIsShown() {
        assertEquals("A\n\\u001b[2Jx\n", Table.of("A").row("\u001b[2Jx").render());
        assertEquals(
                "\\u202egnp.exe \\u2028\\u0085\\ufeff", TerminalText.printable("\u202egnp.exe \u2028\u0085\ufeff"));
        assertEquals(
                "Zoë \uD83D\uDC69\u200D\uD83D\uDE80 می\u200cخواهم",
                TerminalText.printable("Zoë \uD83D\uDC69\u200D\uD83D\uDE80 می\u200cخواهم"));
    }

    @Test
    void rowMustFit() {
        assertThrows(IllegalArgumentException.class, () -> Table.of("A", "B").row("a"));
    }
}
