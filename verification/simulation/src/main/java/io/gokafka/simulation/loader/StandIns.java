package io.gokafka.simulation.loader;

import java.lang.classfile.AnnotationValue;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Knows which calls have a stand-in, and which calls must not happen in a simulation. Immutable. */
final class StandIns {
    static final String RUNTIME = "io.gokafka.simulation.runtime.";

    private static final List<String> CLASSES = List.of(
            RUNTIME + "Clocks",
            RUNTIME + "Threads",
            RUNTIME + "Waits",
            RUNTIME + "Chance",
            RUNTIME + "Logs",
            "io.gokafka.simulation.cluster.OperatingSystem");

    /** Calls that read a real clock, use a real thread or socket, or give a result that differs from run to run. */
    private static final Pattern REAL = Pattern.compile(String.join(
            "|",
            "java/util/concurrent/(?!TimeUnit\\.(to|convert|of|value)).*(TimeUnit|Nanos|Until|Duration).*",
            "java/util/concurrent/CompletableFuture\\.\\w+Async(?!.*Executor;\\)).*",
            "java/util/concurrent/(Executors\\.new\\w*(Pool|Single)|ForkJoinPool\\.|ThreadLocalRandom\\.|ThreadPoolExecutor\\.(execute|submit)).*",
            "java/lang/Thread(\\.(<init>|sleep|join\\([^)])|\\$Builder\\$OfPlatform\\.(start|unstarted)).*",
            "java/lang/(Object\\.wait|Math\\.random|System\\.identityHashCode).*",
            "java/util/(Timer\\.|\\w*Random\\.<init>\\(\\)).*",
            "java/util/stream/Collectors\\.toUnmodifiableMap.*",
            "java/time/(\\w+\\.now\\(\\)|Clock\\.system).*",
            "java/.*\\.(connect|bind)\\(Ljava/net/SocketAddress.*"));

    private final Map<String, ClassDesc> owners = new HashMap<>();

    /** Reads the annotations from class files, because the classes of the stand-ins cannot be loaded yet. */
    StandIns(Function<String, byte[]> classFiles) {
        for (String name : CLASSES) {
            for (MethodModel method :
                    ClassFile.of().parse(classFiles.apply(name)).methods()) {
                replacedClass(method)
                        .ifPresent(replaced -> owners.put(
                                key(replaced, method.methodName().stringValue(), method.methodTypeSymbol()),
                                ClassDesc.of(name)));
            }
        }
    }

    private static Optional<String> replacedClass(MethodModel method) {
        return method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
                .flatMap(attribute -> attribute.annotations().stream())
                .filter(annotation -> annotation.className().equalsString(Replaces.class.descriptorString()))
                .map(annotation -> (AnnotationValue.OfString)
                        annotation.elements().getFirst().value())
                .map(value -> value.stringValue().replace('.', '/'))
                .findFirst();
    }

    /**
     * The class that has the stand-in for a method.
     *
     * @param owner an internal name, as {@code java/lang/Thread}
     * @param type with the instance as the first parameter, unless the method is static
     */
    Optional<ClassDesc> find(String owner, String method, MethodTypeDesc type) {
        return Optional.ofNullable(owners.get(key(owner, method, type)));
    }

    /** Whether a call would escape from the simulation, unless the call has a stand-in. */
    static boolean escapes(String owner, String method, MethodTypeDesc type) {
        return owner.startsWith("java/")
                && REAL.matcher(key(owner, method, type)).matches();
    }

    private static String key(String owner, String method, MethodTypeDesc type) {
        return owner + '.' + method + type.descriptorString();
    }
}
