package io.gokafka.test;

import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Runs brokers in this JVM, in module layers that see the JDK and nothing of the class path. */
final class LayerHost implements Host {
    private final ClassLoader loader;
    private final UnaryOperator<List<String>> host;

    private LayerHost(ClassLoader loader, UnaryOperator<List<String>> host) {
        this.loader = loader;
        this.host = host;
    }

    /**
     * Loads the broker from a directory with {@code boot} and {@code plugins}.
     *
     * @throws java.lang.module.FindException if this Java lacks a module that the broker needs
     */
    @SuppressWarnings("unchecked") // TestHost has this type
    static LayerHost load(Path broker) {
        ModuleFinder finder = ModuleFinder.of(broker.resolve("boot"));
        List<String> roots = finder.findAll().stream()
                .map(module -> module.descriptor().name())
                .toList();
        ModuleLayer boot = ModuleLayer.boot();
        // A library requires the empty module jdk.crypto.ec, which a JVM with a class path leaves out of its boot
        // layer.
        Configuration modules = boot.configuration().resolve(finder, ModuleFinder.ofSystem(), roots);
        ModuleLayer.Controller controller =
                ModuleLayer.defineModulesWithOneLoader(modules, List.of(boot), ClassLoader.getPlatformClassLoader());
        Module launcher = controller.layer().findModule(MODULE).orElseThrow();
        controller.addOpens(launcher, PACKAGE, LayerHost.class.getModule());
        passOnNativeAccess(controller);
        ClassLoader loader = launcher.getClassLoader();
        Object host = onOwnThread(
                loader,
                () -> loader.loadClass(PACKAGE + ".TestHost")
                        .getConstructor(Path.class)
                        .newInstance(broker));
        return new LayerHost(loader, (UnaryOperator<List<String>>) host);
    }

    /**
     * Makes {@code --enable-native-access=ALL-UNNAMED} apply to the broker's codecs too. Uses reflection, because Java 17 lacks the
     * methods.
     */
    private static void passOnNativeAccess(ModuleLayer.Controller controller) {
        try {
            if ((Boolean) Module.class.getMethod("isNativeAccessEnabled").invoke(LayerHost.class.getModule())) {
                Method enable = ModuleLayer.Controller.class.getMethod("enableNativeAccess", Module.class);
                for (Module module : controller.layer().modules()) {
                    enable.invoke(controller, module);
                }
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot enable native access for the broker", e);
        }
    }

    @Override
    public List<String> call(List<String> command) {
        return onOwnThread(loader, () -> host.apply(command));
    }

    @Override
    public boolean isAlive() {
        return true;
    }

    /**
     * The threads of a broker inherit their context class loader from this thread, and libraries find their services through that loader.
     */
    private static <T> T onOwnThread(ClassLoader loader, Callable<T> task) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Host.startThread("gokafka-test-command", loader, () -> {
            try {
                result.complete(task.call());
            } catch (Exception | Error e) {
                result.completeExceptionally(e);
            }
        });
        return Host.await(result);
    }
}
