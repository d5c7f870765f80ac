package io.gokafka.broker.feature.rest;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.record.Header;
import io.gokafka.api.record.Record;
import io.gokafka.api.request.Job;
import io.gokafka.broker.http.HttpAnswer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A job for a client that cannot parse JSON: its value is the body, and the rest is in response headers. */
final class RawJob {
    private static final String BYTES = "application/octet-stream";

    /** The response if the wait ended without a job. */
    static final HttpAnswer NONE = HttpAnswer.of(HttpAnswer.NO_CONTENT, BYTES, "");

    /** Proxies such as nginx accept only 4 KiB of response headers. */
    private static final int MAX_HEADER_LENGTH = 1024;

    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private RawJob() {}

    static HttpAnswer of(Job job) {
        Record record = job.record();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("Gokafka-Receipt", job.receipt());
        headers.put("Gokafka-Delivery-Count", Integer.toString(job.deliveryCount()));
        headers.put("Gokafka-Lock-Ms", Long.toString(job.lock().toMillis()));
        headers.put("Gokafka-Topic", job.topic());
        headers.put("Gokafka-Partition", Integer.toString(job.partition()));
        headers.put("Gokafka-Offset", Long.toString(record.offset()));
        headers.put("Gokafka-Timestamp", Long.toString(record.timestamp()));

        List<String> omitted = new ArrayList<>();
        if (record.key() != null && !put(headers, "Gokafka-Key", escape(record.key(), new StringBuilder()))) {
            omitted.add("key");
        }
        if (!record.headers().isEmpty() && !put(headers, "Gokafka-Headers", pairs(record.headers()))) {
            omitted.add("headers");
        }
        if (!omitted.isEmpty()) {
            headers.put("Gokafka-Omitted", String.join(", ", omitted));
        }
        byte[] value = record.value();
        if (value == null) {
            headers.put("Gokafka-Tombstone", "true");
        }
        return new HttpAnswer(HttpAnswer.OK, BYTES, value == null ? new byte[0] : value, headers);
    }

    private static boolean put(Map<String, String> headers, String name, StringBuilder value) {
        boolean fits = value.length() <= MAX_HEADER_LENGTH;
        if (fits) {
            headers.put(name, value.toString());
        }
        return fits;
    }

    /** Like a query string. A header without a value has no equals sign. */
    private static StringBuilder pairs(List<Header> headers) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < headers.size() && out.length() <= MAX_HEADER_LENGTH; i++) {
            Header header = headers.get(i);
            escape(header.key().getBytes(UTF_8), out.append(i == 0 ? "" : "&"));
            if (header.value() != null) {
                escape(header.value(), out.append('='));
            }
        }
        return out;
    }

    /** Percent-encodes bytes, and stops once the text is too long to be sent. */
    private static StringBuilder escape(byte[] bytes, StringBuilder out) {
        for (int i = 0; i < bytes.length && out.length() <= MAX_HEADER_LENGTH; i++) {
            char c = (char) (bytes[i] & 0xFF);
            if (c < 0x80 && (Character.isLetterOrDigit(c) || "-._~".indexOf(c) >= 0)) {
                out.append(c);
            } else {
                HEX.toHexDigits(out.append('%'), bytes[i]);
            }
        }
        return out;
    }
}
