package io.gokafka.cli.context;

import io.gokafka.api.HostPort;
import io.gokafka.api.config.ValueMistakes;
import io.gokafka.common.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Generates a context's file. */
public final class ContextText {
    /** Matches a setting or JAAS option that names a file, up to the start of a relative file name. */
    private static final Pattern FILE = Pattern.compile(
            "((?:\\b(?:ssl|https)\\.\\w+\\.location|\\bassertion\\.file)\\s*+[=:]\\s*+[\"']?+|\\bendpoint\\.url\\s*+[=:]\\s*+[\"']?file\\\\?:)(?![/\\\\\"']|\\w\\\\?:|probe\\s*$|$)");

    private static final Pattern ADDRESSES =
            Pattern.compile("\\s*(bootstrap\\.servers|metadata\\.broker\\.list)\\s*[=:].*[^\\\\]");

    private ContextText() {}

    /** A client's properties with these addresses. Relative file names are made absolute, so that the context works from any directory. */
    public static String of(List<HostPort> addresses, Optional<Path> properties) throws IOException {
        String here =
                Matcher.quoteReplacement(Path.of("").toAbsolutePath().toString().replace('\\', '/') + "/");
        StringBuilder text = new StringBuilder();
        for (String line : properties.isPresent() ? TextFiles.readLines(properties.get()) : List.<String>of()) {
            String setting = ValueMistakes.withBareKey(line);
            if (!ADDRESSES.matcher(setting).matches()) {
                text.append(FILE.matcher(setting).replaceAll("$1" + here)).append('\n');
            }
        }
        return text + "\nbootstrap.servers="
                + addresses.stream().map(HostPort::toString).collect(Collectors.joining(",")) + "\n";
    }
}
