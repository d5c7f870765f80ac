package io.gokafka.broker.config;

/** The part of a client's certificate that the user name is derived from. */
public enum NameSource {
    /** The subject, such as {@code CN=billing,O=Example}. */
    SUBJECT,
    /** An alternative name that is a URI, such as a SPIFFE ID. */
    URI,
    /** An alternative name that is a DNS name. */
    DNS,
    /** An alternative name that is an email address. */
    EMAIL
}
