package io.gokafka.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.cli.args.Flag;
import io.gokafka.cli.command.CommandSpec;
import io.gokafka.cli.command.Commands;
import io.gokafka.cli.command.Help;
import io.gokafka.cli.error.ExitCode;
import io.gokafka.cli.text.Wrapping;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HelpTest {
    @Test
    void firstScreenIsShortAndBeginsWithTheFirstSteps() {
        String screen = Shell.alone().run("help").out();

        assertTrue(screen.lines().count() <= 32, screen);
        assertTrue(screen.matches(".*\n\nStart: +cluster .*\n +produce .*\n +consume .*\n +join (?s).*"), screen);
    }

    @Test
    void everyCommandIsReachedFromTheFirstScreen() {
        String all = Shell.alone().run("help", "--all").out();
        for (CommandSpec spec : Commands.all()) {
            String first = spec.name().split(" ")[0];
            assertTrue(Help.overview().contains(" " + first), first);
            assertTrue(Shell.alone().run("help", first).out().contains(spec.name()), spec.name());
            assertTrue(all.contains("  " + spec.name() + "  "), spec.name());
        }
    }

    @Test
    void everyDeclaredClassIsInTheTableOfContents() throws IOException {
        List<String> unlisted = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (Files.readString(file).contains("\n@Declaration(")) {
                    unlisted.add(String.valueOf(file.getFileName()));
                }
            }
        }
        for (CommandSpec spec : Commands.all()) {
            assertTrue(unlisted.remove(spec.create().getClass().getSimpleName() + ".java"), spec.name());
        }
        assertEquals(List.of(), unlisted, "add the words of these commands to FirstWord");
    }

    @Test
    void examplesAndOwnFlagsComeBeforeTheCommonFlags() {
        String help = Shell.alone().run("help", "topics", "empty").out();
        String[] parts = help.split("Common flags", 2);

        assertTrue(parts[0].matches("(?s).*Examples:\n  gokafka topics empty .*Flags:\n  --dry-run .*"), help);
        assertFalse(parts[0].contains("--timeout"), help);
        assertTrue(parts[1].contains("--timeout") && parts[1].contains("docs/operations/daily-work.md"), help);
    }

    @Test
    void commonFlagsAndExitCodesHaveTheirOwnScreens() {
        String flags = Shell.alone().run("help", "flags").out();
        Commands.all().stream()
                .flatMap(spec -> spec.flags().stream())
                .filter(Flag::isCommon)
                .forEach(flag -> assertTrue(flags.contains("\n  " + flag.name()), flag.name()));
        String codes = Shell.alone().run("help", "exit-codes").out();
        Arrays.stream(ExitCode.values()).forEach(exit -> assertTrue(codes.contains("\n  " + exit.code() + " "), codes));
    }

    @Test
    void everyCommandHasHelpByFlagAndByName() {
        for (CommandSpec spec : Commands.all()) {
            String[] asFlag = (spec.name() + " --help").split(" ");
            String[] asCommand = ("help " + spec.name()).split(" ");

            Shell.Result byFlag = Shell.alone().run(asFlag);

            assertEquals(0, byFlag.code(), byFlag.err());
            assertEquals(byFlag.out(), Shell.alone().run(asCommand).out());
            assertTrue(byFlag.out().contains(spec.usage()), byFlag.out());
        }
    }

    @Test
    void helpFitsItsWidthAndHasNoMarkdown() {
        Help.overview().lines().forEach(line -> assertTrue(line.length() <= Wrapping.WIDTH, line));
        for (CommandSpec spec : Commands.all()) {
            Help.of(spec).lines().forEach(line -> assertTrue(line.length() <= Wrapping.WIDTH, line));
            assertFalse(Pattern.compile("`|]\\(|\\| ---").matcher(Help.of(spec)).find(), Help.of(spec));
        }
    }

    @Test
    void everyFlagIsDescribed() {
        for (CommandSpec spec : Commands.all()) {
            for (Flag flag : spec.flags()) {
                assertFalse(flag.description().isBlank(), flag.name());
                assertEquals(flag.takesValue(), !flag.placeholder().isEmpty(), spec.name() + " " + flag.name());
            }
        }
    }

    @Test
    void habitsAreUnderstood() {
        assertEquals(
                Shell.alone().run("version").out(),
                Shell.alone().run("--version").out());
        assertEquals(
                Shell.alone().run("help").out(), Shell.alone().run("--help").out());
        assertEquals(0, Shell.alone().run("topics", "--help").code());
    }

    @Test
    void versionIsShownForPeopleAndPrograms() {
        assertTrue(Shell.alone().run("version").out().startsWith("gokafka "));
        assertTrue(Shell.alone().run("version", "--output", "json").out().startsWith("{\"version\":\""));
    }
}
