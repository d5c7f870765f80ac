package io.gokafka.broker.text;

import io.gokafka.api.security.Acl;
import java.math.BigInteger;
import java.net.InetAddress;

/** Matches client hosts against the hosts in ACLs. Only IP addresses count, and no name is ever resolved. All methods are pure. */
public final class Hosts {
    private Hosts() {}

    /** The host of {@code host:port} or {@code [v6]:port}, without a zone. Any other text is returned unchanged. */
    public static String of(String remote) {
        if (remote.startsWith("[")) {
            return remote.substring(1).split("[%\\]]", 2)[0];
        }
        int colon = remote.lastIndexOf(':');
        return colon < 0 ? remote : remote.substring(0, colon);
    }

    /** Whether this is a valid ACL host: {@code *}, an address, or a range such as {@code 10.0.0.0/8}. */
    public static boolean isValid(String ruleHost) {
        return covers(ruleHost, ruleHost.split("/", 2)[0]);
    }

    /** Whether an ACL's host matches a client's. Different spellings of an IPv6 address are equal. */
    public static boolean covers(String ruleHost, String host) {
        if (ruleHost.equals(Acl.ANY)) {
            return true;
        }
        try {
            String[] parts = ruleHost.split("/", 2);
            byte[] range = InetAddress.ofLiteral(parts[0]).getAddress();
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            int all = range.length * Byte.SIZE;
            int bits = parts.length == 1 ? all : Integer.parseInt(parts[1]);
            return range.length == address.length
                    && bits >= 0
                    && new BigInteger(1, range).xor(new BigInteger(1, address)).bitLength() <= all - bits;
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
