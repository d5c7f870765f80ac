package io.gokafka.cli.command.security;

import com.beust.jcommander.Parameter;
import io.gokafka.cli.command.shared.Invocation;
import io.gokafka.cli.error.CliException;
import io.gokafka.cli.secure.SecureDirectory;
import java.nio.file.Path;
import java.time.Instant;

/** The flags of the {@code secure} commands that issue a certificate. */
final class SecureOptions {
    static final String OUT = "Directory for the cluster's certificates and configuration files (default ./"
            + SecureDirectory.DEFAULT + ")";

    @Parameter(names = "--out", order = 10, placeholder = "DIR", description = OUT)
    private Path out = Path.of(SecureDirectory.DEFAULT);

    /** Apple's systems reject server certificates that are valid for more than 825 days. */
    @Parameter(
            names = "--days",
            order = 11,
            placeholder = "N",
            description = "Certificate validity in days (default 730)")
    private int days = 730;

    SecureDirectory folder() {
        return new SecureDirectory(out);
    }

    /** Only a warning, because brokers and Java clients accept a certificate from an expired CA, and it may be needed urgently. */
    void warnOfAuthority(Invocation invocation) {
        folder().authorityWarning(days(), Instant.now())
                .ifPresent(why -> invocation.err().println("warning: " + why));
    }

    int days() {
        if (days < 1 || days > SecureDirectory.MAX_DAYS) {
            throw CliException.usage("--days must be between 1 and " + SecureDirectory.MAX_DAYS + ", not " + days);
        }
        return days;
    }
}
