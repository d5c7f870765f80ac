package io.gokafka.broker.config;

/** The format of log lines. */
public enum LineFormat {
    /** Human-readable text. */
    TEXT,
    /** One JSON object per line. */
    JSON
}
