package io.gokafka.schema.formats.avro;

import static io.gokafka.schema.formats.avro.AvroFormatTest.avro;
import static io.gokafka.schema.formats.avro.AvroFormatTest.json;
import static io.gokafka.schema.formats.avro.AvroFormatTest.record;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ParsedSchema.Direction;
import io.gokafka.api.schema.SchemaException;
import io.gokafka.api.schema.SchemaLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.junit.jupiter.api.Test;

final class AvroComparisonTest {
    private static List<String> reasons(String earlier, String later, Direction direction) {
        return avro(later).compareWith(avro(earlier), direction).stream()
                .map(reason -> reason.path() + " " + reason.rule())
                .toList();
    }

    private static List<String> types() {
        List<String> simple = List.of(
                "'boolean'",
                "'int'",
                "'long'",
                "'float'",
                "'double'",
                "'bytes'",
                "'string'",
                "{'type':'int','logicalType':'date'}",
                "{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}",
                "{'type':'bytes','logicalType':'decimal','precision':5,'scale':2}",
                "{'type':'fixed','name':'F','size':2}",
                "{'type':'fixed','name':'F','size':3}",
                "{'type':'fixed','name':'G','size':2,'aliases':['F']}",
                "{'type':'enum','name':'E','symbols':['A']}",
                "{'type':'enum','name':'x.E','symbols':['B','A']}",
                "{'type':'enum','name':'E','symbols':['C'],'default':'C'}",
                record(""),
                record("{'name':'a','type':'int'}"),
                record("{'name':'a','type':'long','default':0}"),
                record("{'name':'b','type':'int','aliases':['a']}"),
                record("{'name':'a','type':'int'},{'name':'next','type':['null','R']}"),
                record("{'name':'a','type':'long'},{'name':'next','type':['null','R'],'default':null}"),
                record("{'name':'e','type':{'type':'enum','name':'E','symbols':['C'],'default':'C'}}"),
                "{'type':'record','name':'z.T','aliases':['.R'],'fields':[{'name':'next','type':['null','T'],'default':null}]}",
                "{'type':'record','name':'S','aliases':['R'],'fields':[]}");
        List<String> all = new ArrayList<>(simple);
        for (String type : simple) {
            all.add("['null'," + type + "]");
            all.add("{'type':'array','items':" + type + "}");
            all.add("{'type':'map','values':[" + type + ",{'type':'record','name':'y.R','fields':[]}]}");
        }
        all.addAll(List.of("'null'", "[]", "['int','string']"));
        return all;
    }

    @Test
    void verdictsAreThoseOfAvrosLibrary() {
        List<String> types = types();
        List<ParsedSchema> ours = types.stream().map(AvroFormatTest::avro).toList();
        List<Schema> theirs = types.stream()
                .map(type -> new Schema.Parser().parse(json(type)))
                .toList();
        for (int r = 0; r < types.size(); r++) {
            for (int w = 0; w < types.size(); w++) {
                boolean expected = SchemaCompatibility.checkReaderWriterCompatibility(theirs.get(r), theirs.get(w))
                                .getType()
                        == SchemaCompatibility.SchemaCompatibilityType.COMPATIBLE;
                String pair = types.get(r) + " reads " + types.get(w);
                assertEquals(
                        expected,
                        ours.get(r).compareWith(ours.get(w), Direction.BACKWARD).isEmpty(),
                        pair);
                assertEquals(
                        expected,
                        ours.get(w).compareWith(ours.get(r), Direction.FORWARD).isEmpty(),
                        pair);
            }
        }
    }

    @Test
    void logicalTypeThatWouldMisreadValuesIsRejected() {
        String price = record(
                "{'name':'a','type':['null',{'type':'bytes','logicalType':'decimal','precision':9,'scale':%d}]}");
        String time = record("{'name':'a','type':{'type':'%s','logicalType':'%s'}}");
        String millis = time.formatted("int", "time-millis");
        List<String> rejected = List.of("R.a LOGICAL_TYPE_MISMATCH");

        assertEquals(rejected, reasons(price.formatted(2), price.formatted(3), Direction.BACKWARD));
        assertEquals(rejected, reasons(price.formatted(2), price.formatted(3), Direction.FORWARD));
        assertEquals(rejected, reasons(millis, time.formatted("long", "time-micros"), Direction.BACKWARD));
        assertEquals(List.of(), reasons(record("{'name':'a','type':'int'}"), millis, Direction.BACKWARD));
    }

    @Test
    void remedyDependsOnTheDirection() {
        ParsedSchema without = avro(record(""));
        ParsedSchema with = avro(record("{'name':'a','type':'int'}"));
        assertEquals(
                "R.a: the field has no default in the new schema and is missing from the earlier schema"
                        + " (READER_FIELD_MISSING_DEFAULT_VALUE). To make it compatible, give the field a \"default\", or list"
                        + " its previous name in \"aliases\".",
                with.compareWith(without, Direction.BACKWARD).getFirst().message());
        Incompatibility forward = without.compareWith(with, Direction.FORWARD).getFirst();
        assertTrue(forward.remedy().startsWith("keep the field"), forward.message());
    }

    @Test
    void fieldInsideAUnionAndAnArrayIsNamed() {
        String order = record("{'name':'items','type':['null',{'type':'array','items':"
                + "{'type':'record','name':'Item','fields':[{'name':'price','type':'%s'}]}}]}");
        assertEquals(
                List.of("R.items[].price TYPE_MISMATCH"),
                reasons(order.formatted("double"), order.formatted("int"), Direction.BACKWARD));
    }

    @Test
    void aliasOfAFieldThatStillExistsIsAmbiguous() {
        assertEquals(
                List.of("R.a AMBIGUOUS_ALIAS"),
                reasons(
                        record("{'name':'a','type':'int'},{'name':'b','type':'int'}"),
                        record("{'name':'a','type':'int','aliases':['b']}"),
                        Direction.BACKWARD));
    }

    @Test
    void typeThatIsUsedInManyPlacesIsComparedOnce() {
        String type = "{'type':'record','name':'T0','fields':[{'name':'x','type':'%s'}]}";
        for (int i = 1; i < 50; i++) {
            type = "{'type':'record','name':'T" + i + "','fields':[{'name':'a','type':" + type
                    + "},{'name':'b','type':'T" + (i - 1) + "'}]}";
        }
        assertEquals(
                1,
                reasons(type.formatted("long"), type.formatted("int"), Direction.BACKWARD)
                        .size());
    }

    @Test
    void reasonsAndStepsAreBounded() {
        String wide = record(joined(500, i -> "{'name':'f" + i + "','type':'int'}"));
        assertEquals(
                SchemaLimits.MAX_INCOMPATIBILITIES,
                reasons(record(""), wide, Direction.BACKWARD).size());
        String union = "[" + joined(1_000, i -> "{'type':'fixed','name':'n" + i + ".F','size':" + i + "}") + "]";
        assertThrows(SchemaException.LimitExceeded.class, () -> reasons(union, union, Direction.BACKWARD));
    }

    private static String joined(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }

    @Test
    void defaultThatDoesNotFitCountsAsNone() {
        String symbols = "{'type':'enum','name':'E','symbols':['A']}";
        String part = "{'type':'record','name':'P','fields':[{'name':'n','type':'int'}]}";
        String added = record("{'name':'a','type':%s}");
        for (String unfit : List.of(
                "'string','default':null",
                "['null','int'],'default':'null'",
                "'int','default':'0'",
                "'int','default':4294967296",
                symbols + ",'default':'B'",
                part + ",'default':{}",
                "{'type':'array','items':'int'},'default':[1,'2']",
                "'R','default':{}")) {
            List<String> expected = List.of("R.a READER_FIELD_MISSING_DEFAULT_VALUE");
            assertEquals(expected, reasons(record(""), added.formatted(unfit), Direction.BACKWARD), unfit);
            assertEquals(expected, reasons(added.formatted(unfit), record(""), Direction.FORWARD), unfit);
            assertEquals(List.of(), reasons(added.formatted(unfit), added.formatted(unfit), Direction.BACKWARD), unfit);
        }
        for (String fit : List.of(
                "['null','int'],'default':null",
                "['null','int'],'default':1",
                "'double','default':'NaN'",
                "'double','default':0",
                "{'type':'string','logicalType':'uuid'},'default':''",
                symbols + ",'default':'A'",
                part + ",'default':{'n':1}")) {
            assertEquals(List.of(), reasons(record(""), added.formatted(fit), Direction.BACKWARD), fit);
        }
    }
}
