package io.gokafka.broker.feature.backups.restore;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.security.ScramCredential;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class AccountImportTest {
    private final List<ScramCredential> first = ScramCredential.allOf("first", new SecureRandom());
    private final List<ScramCredential> second = ScramCredential.allOf("second", new SecureRandom());

    @Test
    void usersThatStayDifferentOrLoseTheirInitialPasswordAreNamed() {
        assertEquals(Optional.empty(), AccountImport.userNote(first, first.reversed(), false));
        assertTrue(AccountImport.userNote(first, first, true).orElseThrow().contains("from the backup"));
        assertTrue(
                AccountImport.userNote(List.of(), List.of(), true).orElseThrow().contains("lose their password"));
        assertTrue(AccountImport.userNote(second, first, true).orElseThrow().contains("set on this cluster"));
        assertTrue(AccountImport.userNote(List.of(), first, false).orElseThrow().contains("deleted before the backup"));
        assertTrue(AccountImport.userNote(first, List.of(), false).orElseThrow().contains("are not restored"));
    }
}
