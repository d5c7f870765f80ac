package io.gokafka.api.schema;

/** A schema or record was rejected. The message is complete and human-readable, and includes the line and column or the field. */
public abstract sealed class SchemaException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private SchemaException(String message) {
        super(message);
    }

    /** No format of this name is installed, or the format's plugin is broken. */
    public static final class UnknownFormat extends SchemaException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception with this message. */
        public UnknownFormat(String message) {
            super(message);
        }
    }

    /** A text is not a valid schema. */
    public static final class InvalidSchema extends SchemaException {
        private static final long serialVersionUID = 1L;

        private final int line;
        private final int column;

        /** A problem without a position in the text. */
        public InvalidSchema(String problem) {
            super(problem);
            this.line = 0;
            this.column = 0;
        }

        /** A problem at a position in the text. Lines and columns start at 1. */
        public InvalidSchema(int line, int column, String problem) {
            super("line " + line + ", column " + column + ": " + problem);
            this.line = line;
            this.column = column;
        }

        /** The line, starting at 1; 0 if the problem has no position. */
        public int line() {
            return line;
        }

        /** The column in characters, starting at 1; 0 if the problem has no position. */
        public int column() {
            return column;
        }
    }

    /** A schema or comparison exceeds {@link SchemaLimits}. This says nothing about compatibility. */
    public static final class LimitExceeded extends SchemaException {
        private static final long serialVersionUID = 1L;

        /** Creates an exception whose message names the limit. */
        public LimitExceeded(String message) {
            super(message);
        }
    }

    /** A JSON text or a record's bytes do not match the schema. */
    public static final class InvalidData extends SchemaException {
        private static final long serialVersionUID = 1L;

        private final String field;

        /**
         * A problem with one field.
         *
         * @param field such as {@code items[2].price}; empty for the whole record
         */
        public InvalidData(String field, String problem) {
            super(field.isEmpty() ? problem : "field " + field + ": " + problem);
            this.field = field;
        }

        /** The path of the field; empty for the whole record. */
        public String field() {
            return field;
        }
    }
}
