package org.example.gokafka.csv;

import io.gokafka.api.schema.SchemaFormat;
import io.gokafka.tck.schema.SchemaFormatContract;

class CsvFormatTest extends SchemaFormatContract {
    @Override
    protected SchemaFormat format() {
        return new CsvFormat();
    }

    @Override
    protected Samples samples() {
        return new Samples(
                "id:int\nname:text",
                "id:int",
                "id:text\nname:text",
                "id",
                "{\"id\":7,\"name\":\"ann\"}",
                "{\"id\":\"seven\",\"name\":\"ann\"}");
    }
}
