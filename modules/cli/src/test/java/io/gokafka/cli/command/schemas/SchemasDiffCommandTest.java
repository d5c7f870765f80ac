package io.gokafka.cli.command.schemas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class SchemasDiffCommandTest {
    @Test
    void changesThatAreFarApartGetHunksOfTheirOwn() {
        assertEquals(
                "@@ -1,5 +1,5 @@| a|-b|+B| c| d| e|@@ -8,3 +8,4 @@| h| i| j|+k",
                String.join("|", SchemasDiffCommand.hunks(lines("abcdefghij"), lines("aBcdefghijk"))));
        assertEquals(List.of(), SchemasDiffCommand.hunks(lines("ab"), lines("ab")));
    }

    private static String lines(String letters) {
        return letters.replaceAll("\\w", "$0\n");
    }
}
