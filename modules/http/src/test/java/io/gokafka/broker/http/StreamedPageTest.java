package io.gokafka.broker.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.access.Security;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class StreamedPageTest {
    private static final List<Integer> ITEMS =
            IntStream.range(0, 50_000).boxed().toList();
    private static final String PAGE = "# HELP a A.\n# TYPE a gauge\n"
            + ITEMS.stream().map(n -> "a{n=\"ü" + n + "\"} " + n + "\n").collect(Collectors.joining())
            + "# HELP b B.\n# TYPE b gauge\nb 1\n# EOF\n";

    private final TestStatus status = new TestStatus();
    private final HttpServer server = TestStatus.serve(TestStatus.ANY_PORT, status, Security.OFF);

    @AfterEach
    void close() {
        server.close();
    }

    private static HttpAnswer page(IntConsumer onItem) {
        Exposition out = new Exposition(true);
        out.gauge("a", "A.").addEach(ITEMS, n -> {
            onItem.accept(n);
            out.add(n, "n", "ü" + n);
        });
        out.gauge("b", "B.").add(1);
        return out.toAnswer(0);
    }

    private String fetch(String method, String encoding) throws IOException {
        var connection = (HttpURLConnection) URI.create("http://" + server.boundAddress() + "/metrics")
                .toURL()
                .openConnection();
        connection.setRequestMethod(method);
        connection.setRequestProperty("Accept-Encoding", encoding);
        try (InputStream body = connection.getInputStream()) {
            return new String((encoding.equals("gzip") ? new GZIPInputStream(body) : body).readAllBytes(), UTF_8);
        }
    }

    @Test
    void samplesAreWrittenOnlyWhenTheirPartIsSent() {
        AtomicInteger last = new AtomicInteger();

        assertTrue(page(last::set).rest().isPresent());
        assertTrue(last.get() < ITEMS.size() / 5, last::toString);
    }

    @Test
    void pageArrivesWholeWithAndWithoutCompression() throws IOException {
        status.otherPages = () -> Optional.of(page(_ -> {}));

        assertEquals("", fetch("HEAD", "identity"));
        assertTrue(PAGE.equals(fetch("GET", "identity")));
        assertTrue(PAGE.equals(fetch("GET", "gzip")));
    }

    @Test
    void pageThatFailsHalfWayDoesNotLookComplete() {
        status.otherPages = () -> Optional.of(page(n -> {
            if (n == ITEMS.size() / 2) {
                throw new IllegalStateException("broken");
            }
        }));

        assertThrows(IOException.class, () -> fetch("GET", "identity"));
    }
}
