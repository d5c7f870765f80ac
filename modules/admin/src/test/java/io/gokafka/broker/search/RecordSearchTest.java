package io.gokafka.broker.search;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.request.RequestException;
import io.gokafka.broker.search.RecordSearch.Part;
import io.gokafka.broker.search.TextSearch.Hit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecordSearchTest {
    private static final String ORDER = """
            {"id":9007199254740993,"total":99.5,"big":"12","paid":true,"note":null,"key":"inner","a.b":1,
             "customer":{"name":"Zoë Smith","country":"DE"},"items":[{"sku":"A"},{"sku":"B"}],"tags":["x","y"]}""";

    private static RecordSearch filter(String filter) {
        return new RecordSearch("", false, Part.ALL, filter);
    }

    private static boolean passes(String filter, String value) {
        return filter(filter).test(() -> "order-7", () -> value, List.of());
    }

    @Test
    void filterComparesFields() {
        for (String filter : List.of(
                "customer.country = DE",
                "value.customer.name=='Zoë Smith' and total<100",
                "id = 9007199254740993",
                "total = 99.50",
                "big > 9",
                "paid = true && note = null",
                "items.sku = B",
                "items[0].sku = A",
                "tags = y",
                "customer.name ~ SMITH",
                "key = order-7",
                ".key = inner",
                "\"a.b\" >= 1",
                "total > 100 and paid = true or customer.country != FR")) {
            assertTrue(passes(filter, ORDER), filter);
        }
        for (String filter : List.of(
                "customer.country = de",
                "id = 9007199254740992",
                "big > \"9\"",
                "items[0].sku = B",
                "missing != 1",
                "customer.name > 5",
                "country = DE",
                "key.id = 7",
                "paid = true and total > 100")) {
            assertFalse(passes(filter, ORDER), filter);
        }
    }

    @Test
    void textThatIsNoJsonHasNoFields() {
        for (String value : List.of("", "a=1", "{\"a\":1", "{\"a\":1} more", "[".repeat(100_000))) {
            assertFalse(passes("a = 1", value));
        }
        assertFalse(filter("a = 1").test(() -> null, () -> null, List.of()));
    }

    @Test
    void mistakeInAFilterIsToldWithItsPlace() {
        Map.of(
                        "total",
                        "character 6: expected one of",
                        "total >",
                        "character 8: expected a value",
                        "name = Zoë Smith",
                        "quote values that contain spaces",
                        "a = 1 and",
                        "a field name",
                        "a=1 or ".repeat(8) + "a=1",
                        "8 conditions")
                .forEach((filter, words) -> {
                    String message = String.valueOf(assertThrows(RequestException.class, () -> filter(filter))
                            .getMessage());
                    assertTrue(message.contains(words), message);
                });
    }

    @Test
    void hitsAndMatchingFieldsAreNamed() {
        assertEquals(
                List.of(new Hit(2, 4), new Hit(5, 7)),
                new RecordSearch("ab", false, Part.VALUE, "").hits(Part.VALUE, "İaAB ab"));
        assertEquals(List.of(), new RecordSearch("ab", false, Part.VALUE, "").hits(Part.KEY, "ab"));
        assertEquals(List.of(new Hit(3, 5)), new RecordSearch("\\d+", true, Part.ALL, "").hits(Part.KEY, "😀-42"));
        assertEquals(
                List.of("$.items[1].sku", "$.total"),
                filter("items.sku = B and total > 1").fields(Part.VALUE, ORDER));
    }

    @Test
    void lettersAreFoundAndMarkedBehindTheirEscapes() {
        RecordSearch search = new RecordSearch("zürich", false, Part.ALL, "");
        String json = "[\"\\\\\",\"Z\\u00fcrich\"]";
        assertTrue(search.test(() -> null, () -> json, List.of()));
        assertEquals(List.of(new Hit(7, 18)), search.hits(Part.VALUE, json));
        assertFalse(search.test(() -> null, () -> "[\"Z\\\\u00fcrich\\u00", List.of()));
    }
}
