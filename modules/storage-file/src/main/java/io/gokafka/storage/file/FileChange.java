package io.gokafka.storage.file;

import java.io.IOException;

/** A change that writes a log's files or the journal. */
interface FileChange<T> {
    T run() throws IOException;
}
