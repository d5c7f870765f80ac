package io.gokafka.simulation.loader;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_int;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Set;

/**
 * Loads a copy of gokafka's classes whose calls go to stand-ins. Classes of other libraries come from the parent. Each loader has static
 * state of its own, so each thread that runs seeds needs its own loader.
 */
public final class SimulationLoader extends ClassLoader {
    private static final String HASH_FIELD = "simulatedHashCode";

    private final Set<String> shared;
    private final StandIns standIns;

    /**
     * Makes a loader that has loaded nothing yet.
     *
     * @param shared the names of gokafka's classes that are not copied: the caller and the copy talk through these classes
     */
    public SimulationLoader(Set<String> shared) {
        super("simulation", SimulationLoader.class.getClassLoader());
        this.shared = Set.copyOf(shared);
        standIns = new StandIns(SimulationLoader::classFile);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.gokafka.") || shared.contains(name)) {
            return super.loadClass(name, resolve);
        }
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : copy(name);
        }
    }

    private Class<?> copy(String name) throws ClassNotFoundException {
        try {
            byte[] bytes = name.startsWith(StandIns.RUNTIME) ? classFile(name) : rewrite(classFile(name));
            return defineClass(name, bytes, 0, bytes.length);
        } catch (UncheckedIOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] rewrite(byte[] original) {
        ClassModel model = ClassFile.of().parse(original);
        ClassTransform transform = ClassTransform.transformingMethodBodies(new CallRewriter(standIns));
        if (hasIdentityHashCode(model)) {
            transform = transform.andThen(ClassTransform.endHandler(
                    builder -> addHashCode(builder, model.thisClass().asSymbol())));
        }
        return ClassFile.of().transformClass(model, transform);
    }

    private static boolean hasIdentityHashCode(ClassModel model) {
        return !model.flags().has(AccessFlag.INTERFACE)
                && model.superclass().orElseThrow().asSymbol().equals(CD_Object)
                && model.methods().stream()
                        .noneMatch(method -> method.methodName().equalsString("hashCode"));
    }

    /** The JVM's identity hash codes differ from run to run, and so would the order in hash tables. */
    private static void addHashCode(ClassBuilder builder, ClassDesc self) {
        builder.withField(
                HASH_FIELD, CD_int, ClassFile.ACC_PRIVATE | ClassFile.ACC_TRANSIENT | ClassFile.ACC_SYNTHETIC);
        builder.withMethodBody(
                "hashCode",
                MethodTypeDesc.of(CD_int),
                ClassFile.ACC_PUBLIC,
                code -> code.aload(0)
                        .dup()
                        .getfield(self, HASH_FIELD, CD_int)
                        .invokestatic(
                                ClassDesc.of(StandIns.RUNTIME + "Chance"),
                                "keptOrNextHashCode",
                                MethodTypeDesc.of(CD_int, CD_int))
                        .dup_x1()
                        .putfield(self, HASH_FIELD, CD_int)
                        .ireturn());
    }

    private static byte[] classFile(String name) {
        try (InputStream in = SimulationLoader.class.getResourceAsStream('/' + name.replace('.', '/') + ".class")) {
            if (in == null) {
                throw new IOException(name + " is not on the class path");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
