package io.gokafka.transport.grpc.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Message;
import io.gokafka.api.BrokerId;
import io.gokafka.api.TopicPartition;
import io.gokafka.api.request.AlterAcls;
import io.gokafka.api.request.CheckAccess;
import io.gokafka.api.request.CommitOffsets;
import io.gokafka.api.request.CommittedOffset;
import io.gokafka.api.request.CreateTopic;
import io.gokafka.api.request.DeleteRecords;
import io.gokafka.api.request.DescribeProducers;
import io.gokafka.api.request.DescribeStatus;
import io.gokafka.api.request.DescribeUsage;
import io.gokafka.api.request.EndTransaction;
import io.gokafka.api.request.ErrorCode;
import io.gokafka.api.request.Failure;
import io.gokafka.api.request.GroupHeartbeat;
import io.gokafka.api.request.InitProducer;
import io.gokafka.api.request.LeaveGroup;
import io.gokafka.api.request.ListOffsets;
import io.gokafka.api.request.Metadata;
import io.gokafka.api.request.ProducerIdentity;
import io.gokafka.api.request.Request;
import io.gokafka.api.request.Response;
import io.gokafka.api.request.TransactionRef;
import io.gokafka.api.security.Acl;
import io.gokafka.api.security.AclFilter;
import io.gokafka.api.security.Operation;
import io.gokafka.api.security.ResourceType;
import io.gokafka.api.security.Right;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes that released clients and brokers send. A round trip cannot notice that both ends have changed in the same way. */
final class ReleasedBytesTest {
    private static final BrokerId A = new BrokerId("a");
    private static final BrokerId B = new BrokerId("b");
    private static final TopicPartition PARTITION = new TopicPartition("t", 3);
    private static final ProducerIdentity PRODUCER = new ProducerIdentity(7, (short) 2);
    private static final Failure FAILURE = Failure.of(ErrorCode.UNKNOWN_MEMBER, "no");

    @Test
    void topics() {
        var partition = new Metadata.Partition(0, Optional.of(A), 5, List.of(A, B), List.of(B));
        var topic = new Metadata.Topic("t", new UUID(1, 2), 2, Map.of("k", "v"), List.of(partition), 0);
        check(
                new CreateTopic("t", 1, 2, Map.of("k", "v"), true, List.of(List.of(A, B), List.of())),
                "0a01741001180222060a016b120176280132060a01610a01623200",
                new CreateTopic.Result(topic),
                "0a430a0174122430303030303030302d303030302d303030312d303030302d303030303030303030303032180222060a"
                        + "016b1201762a0e12016118052201612201622a0162");
    }

    @Test
    void logs() {
        check(
                new DeleteRecords("t", 3, 9, Duration.ofSeconds(1)),
                "0a01741003180920e807",
                new DeleteRecords.Result(9),
                "0809");
        check(
                new ListOffsets("t", 3, new ListOffsets.Query.Latest()),
                "0a017410031802",
                new ListOffsets.Result(9, -1, -1, false, List.of()),
                "080910ffffffffffffffffff012001");
        var idle = new DescribeProducers.Producer(7, (short) 2, 4, 5, -1, -1);
        var open = new DescribeProducers.Producer(8, (short) 2, 4, 5, 0, 0);
        check(
                new DescribeProducers("t", 3),
                "0a01741003",
                new DescribeProducers.Result(List.of(idle, open)),
                "0a0808071002180420050a0c080810021804200528003000");
    }

    @Test
    void groups() {
        var extras =
                new GroupHeartbeat.Extras(Optional.of("i"), Optional.of(""), Optional.empty(), Optional.of("range"));
        check(
                new GroupHeartbeat(
                        "g", "m", -1, Duration.ofSeconds(1), Optional.of(List.of()), Optional.empty(), extras),
                "0a016712016d18ffffffffffffffffff0120e8072a003a01694200520572616e6765",
                new GroupHeartbeat.Result(4, Duration.ofSeconds(2), Optional.of(List.of(PARTITION))),
                "080410d00f1a070a050a01741003");
        var transaction = new CommitOffsets.InTransaction(new TransactionRef("x", false), PRODUCER);
        check(
                new CommitOffsets(
                        "g",
                        Optional.of(new CommitOffsets.Member("m", 4)),
                        Map.of(PARTITION, new CommittedOffset(9, "n", 8, 0)),
                        Optional.of(transaction)),
                "0a016712050a016d10041a0e0a01741003180922016e28083000220d0a050a01781001120408071002",
                new CommitOffsets.Result(Map.of(PARTITION, FAILURE)),
                "0a0f0a050a017410031206081612026e6f");
        check(
                new LeaveGroup("g", List.of(new LeaveGroup.Member("m", Optional.of("i"), "r"))),
                "0a016712090a016d1201691a0172",
                new LeaveGroup.Result(List.of(Optional.empty(), Optional.of(FAILURE))),
                "0a000a080a06081612026e6f");
    }

    @Test
    void transactions() {
        var producer = new InitProducer.Transactional("x", Duration.ofSeconds(1), Optional.of(PRODUCER));
        check(
                new InitProducer(Optional.of(producer)),
                "0a0c0a017810e8071a0408071002",
                new InitProducer.Result(7, (short) 3),
                "080710031801");
        check(
                new EndTransaction("x", new ProducerIdentity(0, (short) 0), true, false),
                "0a0178120018012001",
                new EndTransaction.Result(PRODUCER),
                "0a0408071002");
    }

    @Test
    void acls() {
        Acl acl = Acl.allow("ann", Operation.READ, ResourceType.TOPIC, "t*");
        check(
                new AlterAcls(List.of(acl), List.of(AclFilter.ALL)),
                "0a290a08557365723a616e6e12012a18012204524541442a05544f5049433201743a08505245464958454412053a0341"
                        + "4e59",
                new AlterAcls.Result(List.of()),
                "");
        check(
                new CheckAccess("ann", "*", Right.group(Operation.READ, "g"), List.of()),
                "0a03616e6e12012a1a0452454144220547524f55502a0167",
                new CheckAccess.Result(true, "r"),
                "0801120172");
    }

    @Test
    void status() {
        var counts = new DescribeStatus.Counts(1, 2, 3, 4, 5);
        check(
                new DescribeStatus(),
                "",
                new DescribeStatus.Result("c", List.of(), counts, DescribeUsage.Traffic.NONE, List.of(), List.of("w")),
                "0a0163180120022803300438054200520177");
    }

    private static <T extends Request<R>, R extends Response> void check(
            T request, String requestHex, R answer, String answerHex) {
        check(Mappings.of(request), request, requestHex, answer, answerHex);
    }

    private static <T extends Request<R>, R extends Response, Q extends Message, A extends Message> void check(
            Mapping<T, R, Q, A> mapping, T request, String requestHex, R answer, String answerHex) {
        assertEquals(requestHex, HexFormat.of().formatHex(mapping.write(request).toByteArray()));
        assertEquals(request, mapping.read(mapping.method().parseRequest(bytes(requestHex))));
        assertEquals(
                answerHex,
                HexFormat.of().formatHex(mapping.writeResponse(answer).toByteArray()));
        assertEquals(answer, mapping.readResponse(mapping.method().parseResponse(bytes(answerHex))));
    }

    private static InputStream bytes(String hex) {
        return new ByteArrayInputStream(HexFormat.of().parseHex(hex));
    }
}
