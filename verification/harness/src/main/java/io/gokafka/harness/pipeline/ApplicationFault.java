package io.gokafka.harness.pipeline;

import io.gokafka.harness.fault.Fault;
import io.gokafka.harness.fault.World;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** One of some applications leaves, is killed, loses its state, or pauses and comes back as a zombie. */
record ApplicationFault(String name, List<Application> applications) implements Fault {
    @Override
    public String description() {
        return "SIGTERM, SIGKILL or SIGSTOP of an application";
    }

    @Override
    public Optional<Ongoing> begin(World world, Random random) throws IOException {
        Application victim = applications.get(random.nextInt(applications.size()));
        return Optional.of(
                switch (random.nextInt(4)) {
                    case 0 -> end(victim, "TERM");
                    case 1 -> end(victim, "KILL");
                    case 2 -> {
                        victim.wipe();
                        yield Ongoing.of("SIGKILL of " + victim.name() + ", which loses its disk", victim::start);
                    }
                    default -> {
                        victim.signal("STOP");
                        yield Ongoing.of("SIGSTOP of " + victim.name(), () -> victim.signal("CONT"));
                    }
                });
    }

    private static Ongoing end(Application victim, String signal) throws IOException {
        victim.signal(signal);
        return Ongoing.of("SIG" + signal + " of " + victim.name(), () -> {
            victim.kill();
            victim.start();
        });
    }
}
