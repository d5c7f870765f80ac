package io.gokafka.tck.schema;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.schema.SchemaFormat;
import org.junit.jupiter.api.Test;

/** What every schema format promises. */
public abstract class SchemaFormatContract {
    /** For subclasses. */
    protected SchemaFormatContract() {}

    /** The format under test. */
    protected abstract SchemaFormat format();

    @Test
    void nameIsInCapitals() {
        assertTrue(format().name().matches("[A-Z][A-Z0-9_]*"), format().name());
    }
}
