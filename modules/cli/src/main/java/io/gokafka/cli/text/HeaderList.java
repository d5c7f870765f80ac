package io.gokafka.cli.text;

import io.gokafka.api.record.Header;
import java.util.ArrayList;
import java.util.List;

/** Headers in the form {@code name=value,name=value}, with optional spaces after the commas. */
public final class HeaderList {
    private HeaderList() {}

    /**
     * Parses a list.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static List<Header> parse(String text) {
        List<Header> headers = new ArrayList<>();
        for (String pair : text.split(",", -1)) {
            int equals = pair.indexOf('=');
            if (equals <= 0) {
                throw new IllegalArgumentException(
                        "'" + pair + "' is not a valid header; use name=value, with commas between headers");
            }
            headers.add(Header.of(pair.substring(0, equals).strip(), pair.substring(equals + 1)));
        }
        return headers;
    }
}
