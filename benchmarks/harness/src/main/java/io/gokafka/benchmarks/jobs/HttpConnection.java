package io.gokafka.benchmarks.jobs;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One kept-alive connection for small ASCII bodies. The load shares its cores with the cluster, and the JDK's client would take more of them
 * than the brokers do.
 *
 * <p>Threading: for one thread, but any thread may close it.
 */
final class HttpConnection implements AutoCloseable {
    private static final Pattern LENGTH = Pattern.compile("\r\ncontent-length: *(\\d+)", Pattern.CASE_INSENSITIVE);
    private static final int TIMEOUT_MILLIS = 90_000;

    private final Socket socket;
    private final byte[] buffer = new byte[8192];
    private int filled;

    HttpConnection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        socket.setSoTimeout(TIMEOUT_MILLIS);
    }

    /**
     * Returns the response's body, and throws unless its status is 200.
     *
     * @param headers each ends with CRLF
     */
    String post(String path, String headers, String json) throws IOException {
        String request = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" + headers
                + "Content-Length: " + json.length() + "\r\n\r\n" + json;
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        filled = 0;
        String response = readMore();
        while (!response.contains("\r\n\r\n")) {
            response = readMore();
        }
        int start = response.indexOf("\r\n\r\n") + 4;
        Matcher length = LENGTH.matcher(response).region(0, start);
        if (!length.find()) {
            throw new IOException("the response has no Content-Length: " + response);
        }
        int end = start + Integer.parseInt(length.group(1));
        while (filled < end) {
            response = readMore();
        }
        if (!response.startsWith("HTTP/1.1 200")) {
            throw new IOException(path + " has failed: " + response.substring(9, 13) + response.substring(start));
        }
        return response.substring(start);
    }

    private String readMore() throws IOException {
        int read = socket.getInputStream().read(buffer, filled, buffer.length - filled);
        if (read <= 0) {
            throw new EOFException(read == 0 ? "the response is too long" : "the broker has closed the connection");
        }
        filled += read;
        return new String(buffer, 0, filled, ISO_8859_1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
