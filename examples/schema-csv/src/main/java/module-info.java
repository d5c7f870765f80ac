/** A schema format whose records are rows of comma-separated values. */
module org.example.gokafka.csv {
    requires com.google.gson;
    requires io.gokafka.api;

    provides io.gokafka.api.schema.SchemaFormat with
            org.example.gokafka.csv.CsvFormat;
}
