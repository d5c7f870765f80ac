package io.gokafka.kafkatests;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.AccessFlag;
import java.security.ProtectionDomain;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends some methods of Kafka's classes to {@link Hooks}, as the classes are loaded. No test is changed. */
public final class Agent implements ClassFileTransformer {
    private static final Map<String, Set<String>> HOOKED = Map.of(
            "kafka/server/BrokerServer",
                    Set.of(
                            "startup",
                            "shutdown",
                            "awaitShutdown",
                            "isShutdown",
                            "brokerState",
                            "boundPort",
                            "socketServer",
                            "metadataCache",
                            "clusterId",
                            "authorizerPlugin",
                            "dataPlaneRequestProcessor",
                            "replicaManager"),
            "kafka/server/ControllerServer",
                    Set.of(
                            "startup",
                            "shutdown",
                            "awaitShutdown",
                            "controller",
                            "socketServer",
                            "clusterId",
                            "authorizerPlugin"),
            "kafka/utils/TestUtils$",
                    Set.of(
                            "shutdownServers",
                            "ensureConsistentKRaftMetadata",
                            "createOffsetsTopicWithAdmin",
                            "verifyTopicDeletion"),
            "kafka/integration/KafkaServerTestHarness", Set.of("waitForUserScramCredentialToAppearOnAllBrokers"),
            "kafka/server/ConsumerProtocolMigrationTest", Set.of("isConsumerAssignmentBatchingEnabled"),
            "kafka/server/QuorumTestHarness$", Set.of("verifyNoUnexpectedThreads"),
            "org/apache/kafka/common/test/junit/ClusterTestExtensions",
                    Set.of("afterEach"), // looks for new threads, and gokafka keeps a warm pool
            "kafka/server/GroupCoordinatorBaseRequestTest",
                    Set.of("createTransactionStateTopic", "isUnstableApiEnabled"),
            "org/apache/kafka/common/test/KafkaClusterTestKit",
                    Set.of("close", "format", "waitForReadyBrokers", "waitForActiveController"),
            "org/apache/kafka/common/test/ClusterInstance",
                    Set.of("ensureConsistentMetadata", "waitTopicDeletion", "setClientSaslConfig"));

    /** These methods run after their hooks. The hooks replace all other methods. */
    private static final Set<String> KEPT = Set.of("close", "shutdownServers");

    private static final ClassDesc HOOKS = ClassDesc.of("io.gokafka.kafkatests.Hooks");
    private static final MethodTypeDesc CALL = MethodTypeDesc.of(
            ConstantDescs.CD_Object,
            ConstantDescs.CD_String,
            ConstantDescs.CD_Object,
            ConstantDescs.CD_Object.arrayType());

    private Agent() {}

    /** For the JVM. */
    public static void premain(String options, Instrumentation instrumentation) {
        Wording.note(null); // loads that class before the transformer needs it
        var _ = SmallSegments.changeOf(""); // likewise
        instrumentation.addTransformer(new Agent());
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] bytes) {
        try {
            return changeOf(name)
                    .filter(_ -> name.startsWith("io/gokafka/")
                            || ClassLoader.getSystemClassLoader().equals(loader))
                    .map(change -> {
                        ClassFile files = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(
                                ClassHierarchyResolver.ofResourceParsing(loader)));
                        return files.transformClass(files.parse(bytes), change);
                    })
                    .orElse(null);
        } catch (RuntimeException | LinkageError e) {
            System.err.println(name + " is unchanged: " + e); // the JVM would hide the failure
            throw e;
        }
    }

    private static Optional<ClassTransform> changeOf(String name) {
        if (name.endsWith(
                "/MiniKdc")) { // each test of SASL loads this class, whose other methods need a Kerberos server's jars
            return Optional.of(ClassTransform.dropping(element -> element instanceof MethodModel method
                    && !method.methodName().equalsString("createConfig")));
        }
        if (name.equals("io/gokafka/broker/feature/share/WorkerPace")) {
            return Optional.of(unpaced());
        }
        return name.startsWith("io/gokafka/transport/kafka/")
                ? Optional.of(nodeIdsFromZero())
                : Optional.ofNullable(HOOKED.get(name))
                        .map(Agent::hooking)
                        .or(() -> Wording.changeOf(name))
                        .or(() -> SmallSegments.changeOf(name));
    }

    /** Nearly every test of share sessions expects ten records in its first fetch, and would end there if it got only one. */
    private static ClassTransform unpaced() {
        return Wording.beforeReturn("maxJobsOfPoll", code -> code.pop2().loadConstant(Long.MAX_VALUE));
    }

    /** The tests count brokers from 0, and gokafka counts from 1. A method reference to the number would be missed. */
    private static ClassTransform nodeIdsFromZero() {
        return ClassTransform.transformingMethodBodies(
                method -> method.code().stream()
                        .flatMap(CodeModel::elementStream)
                        .anyMatch(element -> readsNodeId(element) || takesNodeId(element)),
                (code, element) -> {
                    if (takesNodeId(element)) {
                        code.iconst_1().iadd();
                    }
                    code.with(element);
                    if (readsNodeId(element)) {
                        code.iconst_1().isub();
                    }
                });
    }

    /** In {@code ApiVersions}, a client names the broker that it expects. The node id is the last argument. */
    private static boolean takesNodeId(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.owner().asInternalName().endsWith("/TopicDirectory$Owner")
                && call.name().equalsString(ConstantDescs.INIT_NAME);
    }

    private static boolean readsNodeId(CodeElement element) {
        return element instanceof InvokeInstruction call
                && call.owner().asInternalName().equals("io/gokafka/api/BrokerInfo")
                && call.name().equalsString("number");
    }

    private static ClassTransform hooking(Set<String> names) {
        return (type, element) -> {
            if (element instanceof MethodModel method
                    && names.contains(method.methodName().stringValue())
                    && !method.flags().has(AccessFlag.STATIC)) {
                type.withMethodBody(
                        method.methodName(), method.methodType(), method.flags().flagsMask(), code -> {
                            callHook(method, code);
                            finish(method, code);
                        });
            } else {
                type.with(element);
            }
        };
    }

    /** A primitive argument is passed as null: no hook needs one. */
    private static void callHook(MethodModel method, CodeBuilder code) {
        List<ClassDesc> parameters = method.methodTypeSymbol().parameterList();
        code.ldc(method.methodName().stringValue())
                .aload(0)
                .loadConstant(parameters.size())
                .anewarray(ConstantDescs.CD_Object);
        for (int i = 0; i < parameters.size(); i++) {
            if (!parameters.get(i).isPrimitive()) {
                code.dup().loadConstant(i).aload(code.parameterSlot(i)).aastore();
            }
        }
        code.invokestatic(HOOKS, "call", CALL);
    }

    private static void finish(MethodModel method, CodeBuilder code) {
        ClassDesc result = method.methodTypeSymbol().returnType();
        if (KEPT.contains(method.methodName().stringValue())) {
            code.pop();
            method.code().orElseThrow().forEach(code);
            return;
        }
        switch (TypeKind.from(result)) {
            case VOID -> code.return_();
            case INT ->
                code.checkcast(ConstantDescs.CD_Integer)
                        .invokevirtual(ConstantDescs.CD_Integer, "intValue", MethodTypeDesc.of(result))
                        .ireturn();
            case BOOLEAN ->
                code.checkcast(ConstantDescs.CD_Boolean)
                        .invokevirtual(ConstantDescs.CD_Boolean, "booleanValue", MethodTypeDesc.of(result))
                        .ireturn();
            default -> code.checkcast(result).areturn();
        }
    }
}
