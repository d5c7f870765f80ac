package io.gokafka.cli.command.shared;

import com.beust.jcommander.Parameter;
import io.gokafka.api.HostPort;
import io.gokafka.cli.args.CommonFlags;
import io.gokafka.cli.error.CliException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.util.Collection;
import java.util.List;

/** Keeps a command from sending a secret off this machine without TLS. The checks resolve host names, and throw {@link CliException}. */
public final class SecretOptions implements CommonFlags {
    private static final String FLAG = "--allow-cleartext-secrets";

    @Parameter(
            names = FLAG,
            order = 84,
            description = "Allow sending passwords, tokens and keys to other machines without TLS")
    private boolean allowsCleartext;

    /** Checks a secret that is about to be sent to these addresses without TLS. {@code remedy} explains how to encrypt it. */
    public void checkCleartext(String secret, Collection<HostPort> addresses, String remedy) {
        if (allowsCleartext) {
            return;
        }
        addresses.stream().filter(address -> !address.isLoopback()).findFirst().ifPresent(remote -> {
            throw CliException.usage(secret + " would be sent to " + remote + " without TLS; " + remedy + ", or pass "
                    + FLAG + " if you trust the network");
        });
    }

    /** Checks a secret that is about to be sent to a URL. An invalid URL is left for the caller to reject. */
    public void checkUrl(String secret, String text) {
        try {
            URL url = URI.create(text.strip()).toURL(); // unlike URI, URL accepts a host with an underscore
            if (url.getProtocol().equals("http")) {
                String host = url.getHost().replaceAll("^\\[|]$", "");
                int port = url.getPort() < 0 ? url.getDefaultPort() : url.getPort();
                checkCleartext(secret, List.of(new HostPort(host, port)), "use an https:// URL");
            }
        } catch (IllegalArgumentException | MalformedURLException _) {
            // Nothing can be sent to it.
        }
    }
}
