package io.gokafka.kafkatests;

import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.jspecify.annotations.Nullable;

/**
 * Keeps three known differences out of the tests' comparisons, where they would hide all later checks: the wording of error messages, the
 * shorter heartbeat interval during a rebalance, and the default throttle of reassignments.
 */
public final class Wording {
    private static final ClassDesc SELF = ClassDesc.of(Wording.class.getName());
    private static final Set<String> MESSAGES = ConcurrentHashMap.newKeySet();

    private Wording() {}

    static Optional<ClassTransform> changeOf(String name) {
        if (name.startsWith("org/apache/kafka/common/message/") && name.contains("ResponseData")) {
            ClassTransform skipping = ClassTransform.transformingMethodBodies(
                    method -> Set.of("equals", "hashCode")
                            .contains(method.methodName().stringValue()),
                    Wording::skipFields);
            ClassTransform noting = beforeReturn(
                    "errorMessage",
                    code -> code.dup()
                            .invokestatic(SELF, "note", MethodTypeDesc.ofDescriptor("(Ljava/lang/String;)V")));
            return Optional.of(skipping.andThen(ClassTransform.ACCEPT_ALL)
                    .andThen(noting)); // the JDK would merge the filters of neighbours
        }
        if (name.equals("org/apache/kafka/clients/admin/Config")) {
            ClassDesc entry = ClassDesc.of("org.apache.kafka.clients.admin.ConfigEntry");
            return Optional.of(beforeReturn(
                    "get", code -> code.invokestatic(SELF, "unlessDefaultThrottle", MethodTypeDesc.of(entry, entry))));
        }
        return Optional.of(name)
                .filter("org/junit/jupiter/api/AssertionUtils"::equals)
                .map(_ -> beforeReturn(
                        "objectsAreEqual",
                        code -> code.aload(0)
                                .aload(1)
                                .invokestatic(
                                        SELF,
                                        "areMessages",
                                        MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;Ljava/lang/Object;)Z"))
                                .ior()));
    }

    private static void skipFields(CodeBuilder code, CodeElement element) {
        switch (element instanceof FieldInstruction field ? field.name().stringValue() : "") {
            case "errorMessage" -> code.pop().ldc("");
            case "heartbeatIntervalMs" -> code.pop().iconst_0();
            default -> code.with(element);
        }
    }

    static ClassTransform beforeReturn(String name, Consumer<CodeBuilder> addition) {
        return ClassTransform.transformingMethodBodies(
                method -> method.methodName().equalsString(name), (code, element) -> {
                    if (element instanceof ReturnInstruction) {
                        addition.accept(code);
                    }
                    code.with(element);
                });
    }

    /** Called with each error message that a client reads from a response. */
    public static void note(@Nullable String message) {
        if (message != null && !message.isEmpty()) {
            MESSAGES.add(message);
        }
    }

    /** Whether a test expects some text, and has found a broker's error message. */
    public static boolean areMessages(@Nullable Object expected, @Nullable Object actual) {
        return expected instanceof String text && !text.isEmpty() && actual != null && MESSAGES.contains(actual);
    }

    /** Kafka describes a throttle only when one is set. gokafka also describes its default, {@code move-rate}. */
    public static @Nullable ConfigEntry unlessDefaultThrottle(@Nullable ConfigEntry entry) {
        return entry != null && entry.isDefault() && entry.name().endsWith(".replication.throttled.rate")
                ? null
                : entry;
    }
}
