package io.gokafka.cli.contact;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.gokafka.api.HostPort;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ProbeTest {
    private final Map<HostPort, Finding> ports = new HashMap<>();

    @Test
    void signpostIsFollowed() {
        signpost("a:29092", "b:7000");
        Finding broker = broker("b:7000", false);

        assertEquals(broker, look("a:29092", false));
    }

    @Test
    void signpostNeverChoosesTheHostThatGetsTheLogin() {
        signpost("a:29092", "b:7000");
        broker("b:7000", true);
        assertInstanceOf(Finding.OtherProtocol.class, look("a:29092", true));
        assertInstanceOf(Finding.OtherProtocol.class, look("a:29092", false));

        Finding onSameHost = broker("a:7000", true);
        assertEquals(onSameHost, look("a:29092", true));
        assertEquals(onSameHost, look("a:29092", false));
    }

    @Test
    void signpostsInACircleEnd() {
        signpost("a:1", "a:1");

        assertInstanceOf(Finding.OtherProtocol.class, look("a:1", false));
    }

    @Test
    void brokerThatNeedsSecondsForEachAnswerIsFound() {
        HostPort address = HostPort.parse("a:9092");
        Finding broker = new Finding.Broker(address, false);
        Probe probe = new Probe(
                address,
                false,
                (_, timeout) -> timeout.compareTo(Duration.ofSeconds(2)) > 0 ? broker : new Finding.Silent("busy"));

        assertInstanceOf(Finding.Silent.class, probe.look());
        assertInstanceOf(Finding.Silent.class, probe.look());
        assertEquals(broker, probe.look());
    }

    private void signpost(String at, String to) {
        ports.put(HostPort.parse(at), new Finding.Redirect(HostPort.parse(to)));
    }

    private Finding broker(String at, boolean needsTls) {
        Finding broker = new Finding.Broker(HostPort.parse(at), needsTls);
        ports.put(HostPort.parse(at), broker);
        return broker;
    }

    private Finding look(String address, boolean hasTls) {
        return new Probe(
                        HostPort.parse(address),
                        hasTls,
                        (port, _) -> ports.getOrDefault(port, new Finding.Absent("nothing")))
                .look();
    }
}
