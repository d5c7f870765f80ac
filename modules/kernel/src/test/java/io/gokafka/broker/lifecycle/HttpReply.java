package io.gokafka.broker.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.gokafka.api.HostPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What an HTTP port of a broker has answered. */
public record HttpReply(int status, String body) {
    /**
     * Sends a request by a plain socket, because the JDK's clients do not let a test choose {@code Host}.
     *
     * @param call a method and a path, such as {@code GET /metrics}
     * @param body has single quotes for JSON's double quotes
     */
    public static HttpReply of(HostPort address, String call, String body, String... headers) {
        String head = Stream.concat(
                        Stream.of(call + " HTTP/1.0", "Content-Length: " + body.getBytes(UTF_8).length),
                        Stream.of(headers))
                .collect(Collectors.joining("\r\n", "", "\r\n\r\n"));
        try (Socket socket = new Socket(address.host(), address.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((head + body.replace('\'', '"')).getBytes(UTF_8));
            String answer = new String(socket.getInputStream().readAllBytes(), UTF_8);
            return new HttpReply(
                    Integer.parseInt(answer.substring(9, 12)), answer.substring(answer.indexOf("\r\n\r\n") + 4));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
