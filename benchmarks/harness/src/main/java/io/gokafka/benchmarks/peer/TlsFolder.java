package io.gokafka.benchmarks.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The files of {@code gokafka secure}, for either kind of broker: mutual TLS for clients and between brokers, with the same certificates. */
public record TlsFolder(Path path) {
    /** Makes the files. */
    public static TlsFolder make(Path image, Path path) throws IOException, InterruptedException {
        for (List<String> words : List.of(List.of("init"), List.of("certificate", "admin"))) {
            ProcessBuilder builder =
                    new ProcessBuilder(image.resolve("bin/gokafka").toString(), "secure").redirectErrorStream(true);
            builder.command().addAll(words);
            builder.command().addAll(List.of("--out", path.toString()));
            Process process = builder.start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            if (process.waitFor() != 0) {
                throw new IOException("no certificates: " + output);
            }
        }
        return new TlsFolder(path);
    }

    /** The properties of a client. */
    public Path clientFile() {
        return path.resolve("clients/admin.properties");
    }

    Map<String, String> client() {
        return keys("clients/admin.pem", Map.of("security.protocol", "SSL"));
    }

    Map<String, String> kafka() {
        return keys(
                "broker.pem",
                Map.of(
                        "listener.security.protocol.map",
                        "PLAINTEXT:SSL,CONTROLLER:SSL",
                        "inter.broker.listener.name",
                        "PLAINTEXT",
                        "ssl.client.auth",
                        "required"));
    }

    Map<String, String> gokafka() {
        return Map.of(
                "security",
                "required",
                "kafka-security",
                "SSL",
                "tls-certificate-file",
                file("broker.pem"),
                "tls-ca-file",
                file("ca.pem"),
                "super-users",
                "CN=admin",
                "audit-log",
                "audit.log");
    }

    private Map<String, String> keys(String own, Map<String, String> more) {
        Map<String, String> all = new HashMap<>(more);
        all.putAll(Map.of(
                "ssl.keystore.type",
                "PEM",
                "ssl.keystore.location",
                file(own),
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                file("ca.pem")));
        return all;
    }

    private String file(String name) {
        return path.resolve(name).toAbsolutePath().toString();
    }
}
