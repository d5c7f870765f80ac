package io.gokafka.cli.secure;

import io.gokafka.api.HostPort;
import io.gokafka.api.security.ScramCredential;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The contents of the files in a {@link SecureDirectory}. Pure. */
final class Templates {
    static final String ADMIN = "admin";

    static final String BROKER = """
            # Start each broker with: gokafka server --config THIS_FILE
            # broker.pem, ca.pem and users must be next to this file. docs/operations/security.md explains the settings.
            security=required
            tls-certificate-file=${config-dir}/broker.pem
            tls-ca-file=${config-dir}/ca.pem
            tls-name-rules=RULE:^CN=([^,]+)$/$1/
            initial-users-file=${config-dir}/users
            super-users=admin
            audit-log=audit.log
            """;

    private static final int KAFKA_PORT = 29_092;
    private static final int GRPC_PORT = 9092;
    private static final Map<String, Integer> PORTS =
            new TreeMap<>(Map.of("grpc", GRPC_PORT, "kafka", KAFKA_PORT, "raft", 19_092, "http", 8080));

    private Templates() {}

    /** The complete configuration for one machine's broker. All brokers bootstrap the cluster together. */
    static String node(List<String> machines, int index) {
        String host = machines.get(index);
        StringBuilder text = new StringBuilder(BROKER.replace("each broker", "the broker on " + host))
                .append("\nid=node")
                .append(index + 1)
                .append('\n');
        PORTS.forEach((name, port) -> text.append(
                        name + "-addr=" + new HostPort(host.contains(":") ? "::" : "0.0.0.0", port) + "\n")
                .append(name + "-advertised-addr=" + new HostPort(host, port) + "\n"));
        return text
                + machines.stream()
                        .map(machine -> new HostPort(machine, GRPC_PORT).toString())
                        .collect(Collectors.joining(",", "join-addr=", "\n"));
    }

    static String users(List<ScramCredential> ofAdmin) {
        return ofAdmin.stream()
                .map(each -> ADMIN + " " + each.encoded() + "\n")
                .collect(Collectors.joining("", "# Initial users, with salted password hashes.\n", ""));
    }

    static String client(List<String> machines, String password, String authority) {
        return """
                # Admin credentials for Java clients, Kafka's tools and gokafka: --command-config THIS_FILE
                # For another user, copy it and change the name and the password.
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-512
                sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="%s" password="%s";
                """.formatted(bootstrap(machines), ADMIN, password) + trust(authority);
    }

    static String clientWithCertificate(String certificate, String key, String authority) {
        return "# For gokafka, and for Java clients on an SSL listener.\nsecurity.protocol=SSL\nssl.keystore.type=PEM\n"
                + property("ssl.keystore.certificate.chain", certificate) + property("ssl.keystore.key", key)
                + trust(authority);
    }

    /** kcat's file cannot embed a certificate, so it uses the directory path that the user gave. */
    static String kcat(List<String> machines, String password, Path authority) {
        return """
                # Admin credentials for librdkafka: kcat -F THIS_FILE
                bootstrap.servers=%s
                security.protocol=SASL_SSL
                sasl.mechanisms=SCRAM-SHA-512
                sasl.username=%s
                sasl.password=%s
                # kcat resolves a relative path from its working directory, not from this file.
                ssl.ca.location=%s
                ssl.endpoint.identification.algorithm=https
                """.formatted(bootstrap(machines), ADMIN, password, authority);
    }

    private static String bootstrap(List<String> machines) {
        return (machines.isEmpty() ? List.of("localhost") : machines)
                .stream().map(host -> new HostPort(host, KAFKA_PORT).toString()).collect(Collectors.joining(","));
    }

    /** Embeds the certificate rather than its path, so that the file works wherever it is copied. */
    private static String trust(String authority) {
        return "ssl.truststore.type=PEM\n" + property("ssl.truststore.certificates", authority);
    }

    private static String property(String key, String lines) {
        return key + "=" + lines.strip().replace("\n", "\\n") + "\n";
    }

    static String pem(String label, byte[] content) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content) + "\n-----END " + label
                + "-----\n";
    }
}
