package io.gokafka.harness.power;

import com.beust.jcommander.JCommander;
import com.beust.jcommander.ParameterException;
import io.gokafka.harness.Folders;
import io.gokafka.harness.workload.ClientLogs;
import io.gokafka.kit.process.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The command {@code verification/power-cuts}. Exit codes: 0 all scenarios passed, 1 a scenario failed, 2 wrong usage. */
public final class PowerCuts {
    private static final int FAILED = 1;
    private static final int USAGE = 2;

    private PowerCuts() {}

    public static void main(String[] args) throws IOException {
        System.exit(run(args));
    }

    private static int run(String... args) throws IOException {
        PowerOptions options = new PowerOptions();
        JCommander commander = JCommander.newBuilder()
                .programName("power-cuts")
                .addObject(options)
                .build();
        try {
            commander.parse(args);
            if (options.help) {
                commander.usage();
                return 0;
            }
            options.check();
        } catch (ParameterException e) {
            System.err.println("power-cuts: " + e.getMessage());
            return USAGE;
        }
        ClientLogs.quiet();
        Scratch scratch = new Scratch(Path.of(System.getProperty("gokafka.harness.scratch")));
        Shell.run(
                "cp",
                "-a",
                options.image.toRealPath().toString(),
                scratch.image().toString());
        List<Scenario> scenarios = options.scenarios();
        int failed = 0;
        for (Scenario scenario : scenarios) {
            failed += passes(scenario, scratch, options) ? 0 : 1;
        }
        System.out.println((scenarios.size() - failed) + " passed, " + failed + " failed");
        return failed == 0 ? 0 : FAILED;
    }

    private static boolean passes(Scenario scenario, Scratch scratch, PowerOptions options) throws IOException {
        System.out.println("verification/power-cuts " + scenario.flags());
        Path folder = Files.createDirectory(scratch.folder(scenario));
        Findings findings = new Findings();
        try (Machines machines = new Machines(scenario, scratch)) {
            new ScenarioRun(scenario, machines, findings, line -> System.out.println("  " + line)).run();
        } catch (IOException | RuntimeException e) {
            findings.add(Findings.Kind.INCOMPLETE_RUN, e + (e.getCause() == null ? "" : ", after " + e.getCause()));
        }
        findings.lines().forEach(line -> System.out.println("  " + line));
        boolean passes = scenario.passesWith(findings);
        String control = passes ? ": the control has lost records, as it must" : ": the control must lose records";
        System.out.println((passes ? "PASSED " : "FAILED ") + scenario.name() + (scenario.isControl() ? control : ""));
        if (!passes || options.keep) {
            keepEvidence(folder, options);
        }
        Folders.delete(folder);
        return passes;
    }

    private static void keepEvidence(Path folder, PowerOptions options) throws IOException {
        Path kept = Files.createTempDirectory(Files.createDirectories(options.directory), folder.getFileName() + "-");
        try (var files = Files.newDirectoryStream(folder, options.keep ? "*.{log,img}" : "*.log")) {
            for (Path file : files) {
                Shell.run(
                        "cp",
                        "--sparse=always",
                        file.toString(),
                        kept.toAbsolutePath().toString());
            }
        }
        System.out.println("  the brokers' logs are in " + kept);
    }
}
