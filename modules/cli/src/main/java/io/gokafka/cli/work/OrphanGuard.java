package io.gokafka.cli.work;

import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Kills all processes of the running commands if the worker dies, since their jobs then go to other workers. A small process in a session
 * of its own reads the commands' session IDs from a pipe, and acts when the pipe closes. Thread-safe.
 */
final class OrphanGuard {
    /** Only numbers reach the shell. It makes several passes, because a process can fork while it is being killed. */
    private static final String SCRIPT = """
            while read -r line; do sessions=$line; done
            [ -n "$sessions" ] || exit 0
            for pass in 1 2 3; do
              for stat in /proc/[0-9]*/stat; do
                read -r line <"$stat" || continue
                set -- ${line##*) }
                case " $sessions " in *" $4 "*) kill -s KILL "${line%% *}" ;; esac
              done
            done
            """;

    private final Writer pipe;
    private final Set<Long> sessions = new TreeSet<>();

    OrphanGuard() throws IOException {
        pipe = new ProcessBuilder("setsid", "--", "sh", "-c", SCRIPT)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start()
                .outputWriter(StandardCharsets.US_ASCII);
    }

    synchronized void add(long session) {
        sessions.add(session);
        send();
    }

    synchronized void remove(long session) {
        sessions.remove(session);
        send();
    }

    private void send() {
        try {
            pipe.write(sessions.stream().map(String::valueOf).collect(Collectors.joining(" ", "", "\n")));
            pipe.flush();
        } catch (IOException _) {
            // Someone has killed the guard. The commands themselves still die with the worker.
        }
    }
}
