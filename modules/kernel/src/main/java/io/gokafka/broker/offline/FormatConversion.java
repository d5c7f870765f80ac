package io.gokafka.broker.offline;

import io.gokafka.api.LogId;
import io.gokafka.api.storage.CorruptLogException;
import io.gokafka.api.storage.StorageContext;
import io.gokafka.api.storage.StorageException;
import io.gokafka.api.storage.StorageProvider;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;

/** Converts a storage directory in an outdated format at startup, before the storage opens. */
public final class FormatConversion {
    private static final System.Logger LOG = System.getLogger(FormatConversion.class.getName());

    private FormatConversion() {}

    /**
     * Runs {@link StorageProvider#convert} if the directory needs it, and blocks until it is done. A storage that is corrupt as a whole is
     * left as it is; opening it then reports the corruption, which starts the usual repair.
     *
     * @param status receives the progress, as a reason why the broker is not ready
     * @throws StorageException if the conversion fails, for example on a full disk; the next call resumes it
     */
    public static void run(StorageProvider provider, StorageContext context, Consumer<String> status)
            throws InterruptedException {
        if (!Files.isDirectory(context.directory()) || !provider.needsConversion(context)) {
            return;
        }
        LOG.log(
                Level.INFO,
                "Converting {0} to the current storage format; if stopped, this resumes at the next startup",
                context.directory());
        status.accept(describe(0));
        try {
            Map<LogId, String> corrupt = provider.convert(context, done -> {
                if (Thread.interrupted()) {
                    throw new CancellationException();
                }
                status.accept(describe(done));
            });
            corrupt.forEach((log, how) -> LOG.log(Level.ERROR, "{0}", describeCorrupt(log, how)));
            LOG.log(Level.INFO, "Converted {0} and verified the result", context.directory());
        } catch (CorruptLogException e) {
            LOG.log(Level.WARNING, "Cannot convert {0}: {1}", context.directory(), e.getMessage());
        } catch (CancellationException _) {
            throw new InterruptedException("the storage conversion was interrupted");
        }
    }

    private static String describe(double done) {
        return "converting the storage to the current format: " + (int) (100 * done) + "%";
    }

    /** Tells the operator what happens to a log that {@link StorageProvider#convert} reported as corrupt. */
    public static String describeCorrupt(LogId log, String how) {
        return "log " + LogName.of(log).shortName() + " is damaged: " + how
                + ". The broker re-replicates the log once another replica leads. Without one, the log stays offline, and"
                + " 'gokafka storage dump' shows its remaining records. Delete the original when you no longer need it";
    }
}
