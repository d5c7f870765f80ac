package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.BrokerInfo;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.AlterUser;
import io.gokafka.api.request.CheckLink;
import io.gokafka.api.request.DescribeAcls;
import io.gokafka.api.request.DescribeUsers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster is in memory, and nothing is ever sent to these addresses. */
@Timeout(60)
class CleartextSecretsTest {
    private static final String REMOTE = "192.0.2.1";
    private static final String FLAG = " --allow-cleartext-secrets";

    private final FakeCluster cluster = new FakeCluster().answering(AlterUser.class, _ -> new AlterUser.Result());
    private final Path folder;

    CleartextSecretsTest(@TempDir Path folder) throws IOException {
        this.folder = folder;
        String login = "sasl.username=u\nsasl.password=secret\n";
        Files.writeString(folder.resolve("plain"), login + "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN");
        Files.writeString(
                folder.resolve("scram"), login + "security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-512");
        Files.writeString(folder.resolve("registry"), "basic.auth.user.info=u:secret");
        Files.writeString(folder.resolve("password"), "secret");
        Files.writeString(folder.resolve("users"), "users:\n  ann: {password-file: password}\n");
    }

    private void addRemoteBroker() {
        cluster.withBroker(new BrokerInfo(new BrokerId("node2"), 2, Map.of("grpc", new HostPort(REMOTE, 9092)), true));
    }

    private Shell.Result run(String line) {
        return new Shell(cluster)
                .input("secret\n")
                .run(line.replace("@", folder + "/").split(" "));
    }

    private void assertRejected(String line) {
        Shell.Result result = run(line);
        assertEquals(2, result.code(), result.err());
        assertTrue(
                result.err().contains("would be sent to " + REMOTE)
                        && result.err().contains(FLAG),
                result.err());
        assertEquals(List.of(), cluster.asked(AlterUser.class));
        assertEquals(List.of(), cluster.asked(CheckLink.class));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "users create ann",
                "users password ann",
                "apply @users",
                "links check --from 127.0.0.1:1 --source-config @scram",
                "links create old --from 127.0.0.1:1 --source-config @scram",
                "links alter old --registry https://127.0.0.1:1 --registry-config @registry"
            })
    void noSecretGoesToAClusterWithARemoteBroker(String line) {
        cluster.answering(DescribeAcls.class, _ -> new DescribeAcls.Result(List.of()))
                .answering(DescribeUsers.class, _ -> new DescribeUsers.Result(List.of()));
        addRemoteBroker();
        assertRejected(line);
    }

    @Test
    void brokersAreNotToldToSendASecretInClear() {
        assertRejected("links check --from " + REMOTE + ":9092 --source-config @plain");
        assertRejected("links check --from 127.0.0.1:1 --registry http://" + REMOTE + " --registry-config @registry");

        run("links check --from " + REMOTE + ":9092 --source-config @scram");
        assertEquals(1, cluster.asked(CheckLink.class).size());
    }

    @Test
    void loopbackNeedsNoFlagAndOtherAddressesWorkWithIt() {
        assertEquals(0, run("users create ann").code());
        addRemoteBroker();
        assertEquals(0, run("users create bob" + FLAG).code());
        assertEquals(2, cluster.asked(AlterUser.class).size());
    }

    @Test
    void aLinkWithoutSecretsNeedsNoFlag() {
        addRemoteBroker();
        run("links check --from " + REMOTE + ":9092");
        assertEquals(1, cluster.asked(CheckLink.class).size());
    }

    /** The wildcard address is not loopback, yet a connection to it would stay on this machine. */
    @Test
    void aCommandPostsNoSecretToAnHttpUrl() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://0.0.0.0:" + server.getLocalPort();
            Files.writeString(folder.resolve("oauth"), """
                    security.protocol=SASL_SSL
                    sasl.mechanism=OAUTHBEARER
                    sasl.oauthbearer.client.credentials.client.id=billing
                    sasl.oauthbearer.client.credentials.client.secret=secret
                    sasl.oauthbearer.token.endpoint.url=""" + url);
            for (String line : List.of(
                    "topics list --command-config @oauth",
                    "schemas import --from " + url + " --source-config @registry")) {
                Shell.Result result = run(line);
                assertEquals(2, result.code(), result.err());
                assertTrue(result.err().contains("without TLS; use an https:// URL"), result.err());
            }
        }
    }
}
