package io.gokafka.schema.formats.json;

import static io.gokafka.schema.formats.json.JsonSchemaFormatTest.V2020;
import static io.gokafka.schema.formats.json.JsonSchemaFormatTest.fits;
import static io.gokafka.schema.formats.json.JsonSchemaFormatTest.json;
import static io.gokafka.schema.formats.json.JsonSchemaFormatTest.schema;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.schema.Incompatibility;
import io.gokafka.api.schema.ParsedSchema;
import io.gokafka.api.schema.ParsedSchema.Direction;
import io.gokafka.api.schema.ReferencedSchema;
import io.gokafka.api.schema.SchemaException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class JsonComparisonTest {
    private static final String STRING = "{'type':'string'}";
    private static final String CLOSED = "'additionalProperties':false";
    private static final List<String> VALUES = List.of(
            "null",
            "true",
            "0",
            "1",
            "2",
            "1.5",
            "-3",
            "''",
            "'a'",
            "'bb'",
            "[]",
            "[1]",
            "['a']",
            "[1,1]",
            "[1,'a']",
            "['a',null,2]",
            "{}",
            "{'a':1}",
            "{'a':'a'}",
            "{'b':1}",
            "{'b':null}",
            "{'a':2,'b':'a'}",
            "{'ab':'bb'}",
            "{'c':1.5}",
            "{'a':{'a':1}}",
            "{'a':[1],'c':true}");

    private static List<String> reasons(ParsedSchema writer, ParsedSchema reader) {
        List<Incompatibility> backward = reader.compareWith(writer, Direction.BACKWARD);
        assertEquals(
                backward.size(), writer.compareWith(reader, Direction.FORWARD).size());
        return backward.stream()
                .map(reason -> reason.path() + " " + reason.rule())
                .toList();
    }

    private static void change(String earlier, String later, String... expected) {
        assertEquals(List.of(expected), reasons(schema(earlier), schema(later)), earlier + " to " + later);
    }

    /** The first schema allows less than the second. */
    private static void narrower(String narrow, String wide, String... reasons) {
        change(narrow, wide);
        change(wide, narrow, reasons);
    }

    private static String object(String properties, String... more) {
        return "{'type':'object','properties':{" + properties + "}"
                + Arrays.stream(more).map(one -> "," + one).collect(Collectors.joining()) + "}";
    }

    @Test
    void typesMayWiden() {
        narrower("{'type':'integer'}", "{'type':'number'}", "$ TYPE_NARROWED");
        narrower(STRING, "{'type':['string','null']}", "$ TYPE_NARROWED");
        change(STRING, "{'type':'number'}", "$ TYPE_CHANGED");
        change("{'type':'string','title':'a'}", "{'type':'string','title':'b','format':'date','default':''}");
    }

    @Test
    void limitsMayLoosen() {
        narrower("{'maxLength':3}", "{'maxLength':4}", "$ MAX_LENGTH_DECREASED");
        narrower("{'minItems':1}", "{'minItems':0}", "$ MIN_ITEMS_INCREASED");
        narrower("{'maxProperties':1}", "{}", "$ MAX_PROPERTIES_ADDED");
        narrower("{'exclusiveMinimum':0}", "{'minimum':0}", "$ MINIMUM_INCREASED");
        narrower("{'type':'integer','exclusiveMaximum':5}", "{'type':'integer','maximum':4}");
        narrower("{'multipleOf':0.2}", "{'multipleOf':0.1}", "$ MULTIPLE_OF_CHANGED");
        narrower("{'pattern':'a'}", "{}", "$ PATTERN_ADDED");
        narrower("{'uniqueItems':true}", "{}", "$ UNIQUE_ITEMS_ADDED");
    }

    @Test
    void enumsMayGrow() {
        narrower("{'enum':['a']}", "{'enum':['b','a']}", "$ ENUM_ARRAY_NARROWED");
        narrower("{'type':'string','const':'a'}", STRING, "$ ENUM_ADDED");
        change("{'enum':['abc']}", "{'maxLength':2}", "$ VALUE_REFUSED");
        change("{'type':'boolean'}", "{'enum':[true,false]}");
    }

    @Test
    void openObjectMayLoseAPropertyAndClosedObjectMayGainOne() {
        narrower(object("'a':" + STRING), object(""), "$.a PROPERTY_ADDED_TO_OPEN_CONTENT_MODEL");
        narrower(object("", CLOSED), object("'a':" + STRING, CLOSED), "$.a PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL");
        narrower(object("", CLOSED), object(""), "$.* ADDITIONAL_PROPERTIES_REMOVED");
        change(object(""), object("'a':{'description':'any value'}"));
        String remedy = schema(object("'a':" + STRING))
                .compareWith(schema(object("")), Direction.BACKWARD)
                .getFirst()
                .remedy();
        assertTrue(remedy.contains("\"additionalProperties\": false"), remedy);
    }

    @Test
    void partlyOpenObjectCoversSomeProperties() {
        String strings = "'additionalProperties':" + STRING;
        narrower(object("", strings), object("'a':" + STRING, strings));
        change(
                object("", strings),
                object("'a':{'type':'null'}", strings),
                "$.a PROPERTY_ADDED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL");
        change(
                object("'a':{'type':'null'}", strings),
                object("", strings),
                "$.a PROPERTY_REMOVED_NOT_COVERED_BY_PARTIALLY_OPEN_CONTENT_MODEL");
        String pattern = "'patternProperties':{'^x':" + STRING + "}";
        narrower(object("", pattern), object("'x1':" + STRING, pattern));
        narrower(object("", pattern), object(""), "$./^x/ PATTERN_PROPERTY_ADDED");
        String extended = "{" + V2020 + "'allOf':[%s],'unevaluatedProperties':false}";
        narrower(
                extended.formatted(object("")),
                extended.formatted(object("'a':" + STRING)),
                "$.a PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL");
    }

    @Test
    void aPropertyThatOnlyAConditionDeclaresCannotBeRemoved() {
        String conditional = "{" + V2020 + "'if':{'required':['a']},'then':%s,'unevaluatedProperties':false}";
        narrower(
                conditional.formatted("{'properties':{'a':{}}}"),
                conditional.formatted("{'properties':{'a':{},'b':{}}}"),
                "$.a PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL",
                "$.b PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL");
    }

    @Test
    void whatABranchMayLeaveUnevaluatedIsNotCompatible() {
        String closed = "{" + V2020 + "%s,'unevaluatedProperties':false}";
        String plain = closed.formatted("'properties':{'a':{}}");
        String removed = "$.a PROPERTY_REMOVED_FROM_CLOSED_CONTENT_MODEL";
        change(plain, closed.formatted("'anyOf':[{'properties':{'a':" + STRING + "}},{}]"), removed);
        change(plain, closed.formatted("'if':{'required':['b']},'then':{'properties':{'a':{}}}"), removed);
        change(plain, closed.formatted("'anyOf':[{'properties':{'a':{}}},{}]"));
        change(
                closed.formatted("'allOf':[{'unevaluatedProperties':true}]"),
                plain,
                "$.* ADDITIONAL_PROPERTIES_REMOVED");
        String tuple = "{" + V2020 + "%s,'unevaluatedItems':false}";
        String one = tuple.formatted("'prefixItems':[{}]");
        change(one, tuple.formatted("'anyOf':[{'prefixItems':[" + STRING + "]},{}]"), "$ UNEVALUATED_ITEMS_CHANGED");
        change(tuple.formatted("'allOf':[{'unevaluatedItems':true}]"), one, "$ UNEVALUATED_ITEMS_CHANGED");
        change(
                tuple.formatted("'contains':{}"),
                tuple.formatted("'anyOf':[{'contains':" + STRING + "},{}]"),
                "$ UNEVALUATED_ITEMS_CHANGED");
    }

    @Test
    void closedSchemaWithBranchesMayGrow() {
        String closed = "{" + V2020 + "'properties':{%s},'%s':[%s],'unevaluatedProperties':false}";
        String branches =
                object("'a':" + STRING, "'required':['a']") + "," + object("'b':" + STRING, "'required':['b']");
        for (String union : List.of("anyOf", "oneOf")) {
            String first = closed.formatted("", union, branches);
            change(first, closed.formatted("'c':" + STRING, union, branches));
            change(first, closed.formatted("", union, branches + "," + object("'c':{}", "'required':['c']")));
        }
    }

    @Test
    void patternWithALookAheadDecidesWhichPropertiesItCovers() {
        String others = "'patternProperties':{'^(?!x)':" + STRING + "}";
        change(object("'x':{}", CLOSED), object("'x':{}", CLOSED, others));
        change("{'enum':['a','b']}", "{'pattern':'^(?!a)'}", "$ VALUE_REFUSED");
    }

    /** Mostly keywords that evaluate, so that many pairs differ in what a branch evaluates. */
    @Test
    @Tag("long")
    void compatibleSchemasWithUnevaluatedKeywordsAcceptTheWritersValues() {
        List<String> parts = List.of(
                "{}",
                "{'properties':{'a':{}}}",
                "{'properties':{'a':" + STRING + ",'b':{}}}",
                "{'required':['b'],'patternProperties':{'^a':{}}}",
                "{'additionalProperties':{'type':'integer'}}",
                "{'unevaluatedProperties':{'type':'integer'},'unevaluatedItems':{'type':'integer'}}",
                "{'prefixItems':[{'type':'integer'}]}",
                "{'contains':" + STRING + "}");
        List<String> forms = List.of(
                "'allOf':[%s,%s]",
                "'anyOf':[%s,%s]",
                "'if':%s,'then':%s",
                "'if':%s,'else':%s",
                "'allOf':[%s],'dependentSchemas':{'b':%s}");
        List<ParsedSchema> schemas = forms.stream()
                .flatMap(form -> parts.stream().flatMap(one -> parts.stream().map(other -> form.formatted(one, other))))
                .map(body -> "{" + V2020 + body + ",'unevaluatedProperties':false,'unevaluatedItems':false}")
                .map(JsonSchemaFormatTest::schema)
                .toList();
        List<Set<String>> accepted = schemas.stream()
                .map(schema ->
                        VALUES.stream().filter(value -> fits(schema, value)).collect(Collectors.toSet()))
                .toList();
        for (int r = 0; r < schemas.size(); r++) {
            ParsedSchema reader = schemas.get(r);
            assertEquals(List.of(), reader.compareWith(schema(reader.text()), Direction.BACKWARD), reader.text());
            for (int w = r % 3; w < schemas.size(); w += 3) {
                ParsedSchema writer = schemas.get(w);
                assertTrue(
                        accepted.get(r).containsAll(accepted.get(w))
                                || !reader.compareWith(writer, Direction.BACKWARD)
                                        .isEmpty(),
                        () -> reader.text() + " reads " + writer.text());
            }
        }
    }

    @Test
    void onlyAPropertyWithADefaultMayBecomeRequired() {
        narrower(object("'a':" + STRING, "'required':['a']"), object("'a':" + STRING), "$.a REQUIRED_ATTRIBUTE_ADDED");
        change(object("", CLOSED), object("'a':{'type':'string','default':''}", CLOSED, "'required':['a']"));
        narrower("{'dependencies':{'a':['b']}}", "{}", "$.a DEPENDENCY_ADDED");
    }

    @Test
    void itemsAreComparedByPosition() {
        narrower("{'items':" + STRING + "}", "{}", "$[] TYPE_NARROWED");
        narrower(
                "{'items':[" + STRING + "],'additionalItems':false}",
                "{" + V2020 + "'prefixItems':[" + STRING + ",{}],'items':false}",
                "$[1] ITEM_REMOVED_FROM_CLOSED_CONTENT_MODEL");
    }

    @Test
    void unionsMayGainBranches() {
        String nullable = "{'oneOf':[{'type':'null'},%s]}";
        narrower(STRING, nullable.formatted(STRING), "$ TYPE_CHANGED");
        narrower("{'type':['string','null']}", nullable.formatted(STRING));
        narrower(
                nullable.formatted(STRING),
                "{'anyOf':[{'type':'number'}," + STRING + ",{'type':'null'}]}",
                "$ SUM_TYPE_NARROWED");
        change(
                nullable.formatted(object("'a':" + STRING)),
                nullable.formatted(object("'a':{'type':'null'}")),
                "$.a TYPE_CHANGED");
    }

    @Test
    void conditionsMustStay() {
        narrower("{'not':{'type':'number'}}", "{'not':{'type':'integer'}}", "$ NOT_TYPE_EXTENDED");
        narrower(
                "{'if':" + STRING + ",'then':{'maxLength':1}}",
                "{'if':" + STRING + ",'then':{'maxLength':2}}",
                "$ CONDITION_CHANGED");
        narrower("{'contains':" + STRING + "}", "{}", "$ CONTAINS_CHANGED");
        String closed = "{" + V2020 + "'unevaluatedItems':false";
        change(closed + ",'contains':{}}", closed + "}", "$ UNEVALUATED_ITEMS_CHANGED");
    }

    @Test
    void referencesAndRecursionAreFollowed() {
        String tree = object("'value':{'type':'%s'},'children':{'items':{'$ref':'#'}}");
        narrower(tree.formatted("integer"), tree.formatted("number"), "$.value TYPE_NARROWED");
        String text = object("'c':{'$ref':'c.json'}");
        assertEquals(
                List.of("$.c TYPE_CHANGED"),
                reasons(
                        schema(text, new ReferencedSchema("c.json", json(STRING))),
                        schema(text, new ReferencedSchema("c.json", json("{'type':'null'}")))));
    }

    @Test
    void longChainOfDefinitionsIsComparedUpToALimit() {
        change(chain(90), chain(90));
        assertThrows(SchemaException.LimitExceeded.class, () -> change(chain(2_000), chain(2_000)));
    }

    private static String chain(int length) {
        return IntStream.range(0, length)
                .mapToObj(i -> "'d" + i + "':" + object("'next':{'$ref':'#/$defs/d" + (i + 1) % length + "'}"))
                .collect(Collectors.joining(",", "{'$ref':'#/$defs/d0','$defs':{", "}}"));
    }

    @Test
    void largeUnionIsComparedWithinTheLimit() {
        String union = IntStream.range(0, 1_000)
                .mapToObj(i -> object("'name':" + STRING + ",'kind':{'const':" + i + "}", "'required':['kind']"))
                .collect(Collectors.joining(",", "{'oneOf':[", "]}"));
        change(union, union);
    }

    @Test
    @Tag("long")
    void compatibleReaderAcceptsEveryValueOfTheWriter() {
        Random random = new Random(4);
        List<ParsedSchema> schemas = new ArrayList<>();
        List<Set<String>> accepted = new ArrayList<>();
        for (int i = 0; i < Integer.getInteger("schemas", 120); i++) {
            ParsedSchema schema = schema("{" + V2020 + "'allOf':[" + randomSchema(random, 2) + "]}");
            assertEquals(List.of(), schema.compareWith(schema(schema.text()), Direction.BACKWARD), schema.text());
            schemas.add(schema);
            accepted.add(VALUES.stream().filter(value -> fits(schema, value)).collect(Collectors.toSet()));
        }
        int compatible = 0;
        for (int r = 0; r < schemas.size(); r++) {
            for (int w = 0; w < schemas.size(); w++) {
                if (r != w
                        && schemas.get(r)
                                .compareWith(schemas.get(w), Direction.BACKWARD)
                                .isEmpty()) {
                    compatible++;
                    assertTrue(
                            accepted.get(r).containsAll(accepted.get(w)),
                            schemas.get(r).text() + " reads " + schemas.get(w).text());
                }
            }
        }
        assertTrue(compatible > schemas.size(), "only " + compatible + " compatible pairs");
    }

    private static String randomSchema(Random random, int depth) {
        List<String> leaves = List.of(
                "'type':'integer'",
                "'type':'number'",
                "'type':['string','null']",
                "'type':'object'",
                "'type':'array'",
                "'minimum':1",
                "'exclusiveMaximum':2",
                "'multipleOf':2",
                "'maxLength':1",
                "'pattern':'a'",
                "'enum':[1,'a']",
                "'required':['a']",
                "'additionalProperties':false",
                "'unevaluatedProperties':false",
                "'maxItems':1",
                "'items':false",
                "'uniqueItems':true",
                "'dependentRequired':{'a':['b']}",
                "'minProperties':1",
                "'unevaluatedItems':false");
        List<String> branches = List.of(
                "'properties':{'a':?}",
                "'properties':{'a':?,'b':?}",
                "'patternProperties':{'^a':?}",
                "'additionalProperties':?",
                "'items':?",
                "'prefixItems':[?]",
                "'anyOf':[?,?]",
                "'allOf':[?,?]",
                "'not':?",
                "'if':?,'then':?,'else':?",
                "'contains':?",
                "'propertyNames':?",
                "'dependentSchemas':{'a':?}");
        List<String> keywords = new ArrayList<>();
        for (int i = random.nextInt(3); i >= 0; i--) {
            List<String> choices = depth > 0 && random.nextBoolean() ? branches : leaves;
            String template = choices.get(random.nextInt(choices.size()));
            keywords.add(Pattern.compile("\\?").matcher(template).replaceAll(hole -> randomSchema(random, depth - 1)));
        }
        return "{" + String.join(",", keywords) + "}";
    }
}
