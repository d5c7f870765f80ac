package io.gokafka.distribution.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReader;
import java.lang.module.ModuleReference;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The types and members that a module exports, as lines. A member that moves to a supertype keeps its line. */
final class JavaSignatures {
    private static final Set<String> OF_EVERY_OBJECT = Set.of("equals", "hashCode", "toString");

    private JavaSignatures() {}

    /** The public types in the exported packages of the module that has this class. */
    static List<Class<?>> exportedWith(Class<?> sample) throws IOException, URISyntaxException, ClassNotFoundException {
        Path jar = Path.of(
                sample.getProtectionDomain().getCodeSource().getLocation().toURI());
        ModuleReference module = ModuleFinder.of(jar).findAll().iterator().next();
        Set<String> packages = module.descriptor().exports().stream()
                .filter(export -> !export.isQualified())
                .map(ModuleDescriptor.Exports::source)
                .collect(Collectors.toSet());
        return typesOf(module, packages, sample.getClassLoader());
    }

    /** The public types of sources that need only this class path. The types need the output folder for as long as they are used. */
    static List<Class<?>> compiledFrom(Path sources, Path output) throws IOException, ClassNotFoundException {
        String classes = output.resolve("classes").toString();
        Path jar = output.resolve("compiled.jar");
        try (Stream<Path> files = Files.walk(sources)) {
            run(
                    "javac",
                    Stream.concat(
                            Stream.of("-proc:none", "-d", classes, "-cp", System.getProperty("java.class.path")),
                            files.map(Path::toString).filter(name -> name.endsWith(".java"))));
        }
        run("jar", Stream.of("--create", "--file", jar.toString(), "-C", classes, "."));
        ModuleReference module = ModuleFinder.of(jar).findAll().iterator().next();
        return typesOf(module, module.descriptor().packages(), new URLClassLoader(new URL[] {
            jar.toUri().toURL()
        }));
    }

    private static void run(String tool, Stream<String> arguments) {
        assertEquals(
                0,
                ToolProvider.findFirst(tool)
                        .orElseThrow()
                        .run(System.out, System.err, arguments.toArray(String[]::new)),
                tool);
    }

    private static List<Class<?>> typesOf(ModuleReference module, Set<String> packages, ClassLoader loader)
            throws IOException, ClassNotFoundException {
        List<Class<?>> types = new ArrayList<>();
        try (ModuleReader reader = module.open();
                Stream<String> files = reader.list()) {
            for (String file : files.filter(name -> name.endsWith(".class") && !name.endsWith("-info.class"))
                    .toList()) {
                String name =
                        file.substring(0, file.length() - ".class".length()).replace('/', '.');
                if (packages.contains(name.substring(0, name.lastIndexOf('.')))) {
                    types.add(Class.forName(name, false, loader));
                }
            }
        }
        return types.stream().filter(JavaSignatures::isVisible).toList();
    }

    /** What a caller can use of a type. */
    static Stream<String> of(Class<?> type) {
        Stream<Member> members = Stream.<Member[]>of(
                        type.getDeclaredConstructors(),
                        type.getDeclaredMethods(),
                        type.getMethods(),
                        type.getDeclaredFields(),
                        type.getFields())
                .flatMap(Arrays::stream);
        return Stream.of(
                        Stream.of(isOpen(type) ? "can be extended" : "exists", "exists"),
                        supertypes(type).map(supertype -> "is " + shortened(supertype.getName())),
                        members.filter(JavaSignatures::isOffered).map(JavaSignatures::signature))
                .flatMap(lines -> lines)
                .map(line -> name(type) + " " + line);
    }

    /** The methods that an implementation of the type must have. A new one would break every implementation. */
    static Stream<String> abstractMethods(Class<?> type) {
        return Stream.concat(Arrays.stream(type.getMethods()), Arrays.stream(type.getDeclaredMethods()))
                .filter(method -> isOpen(type) && isOffered(method) && Modifier.isAbstract(method.getModifiers()))
                .map(method -> name(type) + " " + signature(method));
    }

    static String name(Class<?> type) {
        return type.getName().substring("io.gokafka.".length());
    }

    private static boolean isVisible(Class<?> type) {
        return isPublicOrProtected(type.getModifiers())
                && (type.getEnclosingClass() == null || isVisible(type.getEnclosingClass()));
    }

    private static boolean isOpen(Class<?> type) {
        return !type.isSealed() && !Modifier.isFinal(type.getModifiers());
    }

    private static boolean isOffered(Member member) {
        return isPublicOrProtected(member.getModifiers())
                && !member.isSynthetic()
                && member.getDeclaringClass().getName().startsWith("io.gokafka.")
                && !OF_EVERY_OBJECT.contains(member.getName());
    }

    private static boolean isPublicOrProtected(int modifiers) {
        return Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers);
    }

    private static Stream<Class<?>> supertypes(Class<?> type) {
        return Stream.<Class<?>>concat(Stream.ofNullable(type.getSuperclass()), Arrays.stream(type.getInterfaces()))
                .filter(supertype -> !Objects.equals(supertype, Object.class))
                .flatMap(supertype -> Stream.concat(Stream.of(supertype), supertypes(supertype)))
                .filter(JavaSignatures::isVisible);
    }

    private static String signature(Member member) {
        String text = switch (member) {
            case Method method ->
                method.getName() + parameters(method) + " "
                        + method.getGenericReturnType().getTypeName();
            case Field field -> field.getName() + " " + field.getGenericType().getTypeName();
            default -> "new" + parameters((Executable) member);
        };
        return (Modifier.isStatic(member.getModifiers()) ? "static " : "") + shortened(text);
    }

    private static String parameters(Executable executable) {
        return Arrays.stream(executable.getGenericParameterTypes())
                .map(Type::getTypeName)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    /** Without package names. A type that moves loses its own lines. */
    private static String shortened(String text) {
        return text.replaceAll("\\b([a-z][a-z0-9]*\\.)+(?=[A-Z])", "");
    }
}
