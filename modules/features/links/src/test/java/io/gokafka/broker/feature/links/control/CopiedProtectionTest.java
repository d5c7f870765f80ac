package io.gokafka.broker.feature.links.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.gokafka.api.source.SourceTopics;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class CopiedProtectionTest {
    private static final String GUARD = "deletion.protection";

    @Test
    void aNewCopyInheritsTheGuardAndThenKeepsItsOwn() {
        SourceTopics.Settings guarded = new SourceTopics.Settings(Map.of(GUARD, "true"), Set.of(GUARD));
        Map<String, String> mirror = CopiedSettings.ofNewMirror(guarded, false, false, 3);
        CopiedSettings.of(new SourceTopics.Settings(Map.of(GUARD, "false"), Set.of()), false, false)
                .applyTo(mirror);
        assertEquals("true", mirror.get(GUARD));

        mirror.put(GUARD, "false");
        CopiedSettings.of(guarded, false, false).applyTo(mirror);
        assertEquals("false", mirror.get(GUARD));
    }
}
