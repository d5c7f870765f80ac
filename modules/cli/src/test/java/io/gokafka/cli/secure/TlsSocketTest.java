package io.gokafka.cli.secure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.security.Tls;
import io.gokafka.common.tls.GuardedTls;
import io.gokafka.common.tls.KeyFile;
import io.gokafka.common.tls.TlsContexts;
import io.gokafka.common.tls.TlsSocket;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Our TLS against the JDK's {@code SSLSocket}. It is here because this module can create certificates. */
@Timeout(300) // two keytools and 48 MiB of ciphers take over a minute on a busy machine
@Tag("ci")
class TlsSocketTest {
    @Test
    void writesOfAllSizesComeBackWholeWhileKeysAreUpdated(@TempDir Path folder) throws Exception {
        new SecureDirectory(folder).init(List.of("localhost"), 1);
        KeyFile own = KeyFile.read(folder.resolve("broker.pem"), "");
        SSLContext context = TlsContexts.of(
                Optional.of(own.identity(own)),
                TlsContexts.trust(KeyFile.read(folder.resolve("ca.pem"), "").certificates()));
        byte[] data = new byte[6 << 20];
        new Random(1).nextBytes(data);
        for (String protocol : List.of("TLSv1.3", "TLSv1.2")) {
            try (ExecutorService threads = Executors.newCachedThreadPool();
                    TlsSocket.Server server = new TlsSocket.Server()) {
                server.bind(new InetSocketAddress("127.0.0.1", 0));
                Future<Long> echoed = threads.submit(() -> echo(server, new GuardedTls(context, context)));
                try (SSLSocket client =
                        (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", server.getLocalPort())) {
                    client.setEnabledProtocols(new String[] {protocol});
                    assertArrayEquals(data, sendInPieces(data, client, threads));
                }
                assertEquals(data.length, echoed.get());
            }
        }
    }

    private static byte[] sendInPieces(byte[] data, SSLSocket client, ExecutorService threads) throws Exception {
        Random random = new Random(2);
        ByteArrayOutputStream back = new ByteArrayOutputStream();
        while (back.size() < data.length) {
            int size = Math.min(data.length - back.size(), 1 + random.nextInt(1 << random.nextInt(20)));
            if (client.getSession().getProtocol().equals("TLSv1.3") && random.nextInt(4) == 0) {
                client.startHandshake(); // a key update
            }
            Future<byte[]> answer = threads.submit(() -> client.getInputStream().readNBytes(size));
            client.getOutputStream().write(data, back.size(), size);
            back.writeBytes(answer.get());
        }
        return back.toByteArray();
    }

    private static long echo(TlsSocket.Server server, Tls tls) throws IOException {
        Random random = new Random(3);
        byte[] buffer = new byte[1 << 19];
        long sum = 0;
        try (TlsSocket socket = server.accept()) {
            socket.setTcpNoDelay(true);
            assertTrue(socket.beginsWithTls());
            socket.handshake(tls.acceptBroker());
            for (int read = 0; read >= 0; read = socket.getInputStream().read(buffer, 0, 1 << random.nextInt(20))) {
                socket.getOutputStream().write(buffer, 0, read);
                sum += read;
            }
        }
        return sum;
    }
}
