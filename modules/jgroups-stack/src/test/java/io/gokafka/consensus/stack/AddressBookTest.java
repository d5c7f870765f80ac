package io.gokafka.consensus.stack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jgroups.PhysicalAddress;
import org.jgroups.stack.IpAddress;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Where a broker looks for its peers, and when names are looked up. */
class AddressBookTest {
    private static final BrokerId PEER = new BrokerId("peer");
    private static final BrokerId OTHER = new BrokerId("other");
    private static final HostPort PEER_NAME = new HostPort("peer.example", 9192);
    private static final HostPort OTHER_NAME = new HostPort("other.example", 9192);
    private static final HostPort OWN_NAME = new HostPort("own.example", 9192);

    private final Map<String, List<InetAddress>> names = new HashMap<>();
    private final List<String> lookedUp = new ArrayList<>();
    private final List<IpAddress> toldToPeers = new ArrayList<>();
    private final Resolver resolver = host -> {
        lookedUp.add(host);
        return names.getOrDefault(host, List.of());
    };
    private long nanos;
    private AddressBook book = bookOf(ip(1), Optional.empty());

    @BeforeEach
    void twoPeers() throws InterruptedException {
        book.peers(Map.of(PEER, PEER_NAME, OTHER, OTHER_NAME));
        names.put(OTHER_NAME.host(), List.of(ip(9)));
        book.lookUpFirst();
    }

    private AddressBook bookOf(InetAddress bind, Optional<HostPort> advertised) {
        OwnAddress own = new OwnAddress(bind, advertised, resolver, () -> nanos, toldToPeers::add);
        return new AddressBook(own, resolver, () -> nanos, Runnable::run);
    }

    private static InetAddress ip(int last) {
        return ip(10, 0, 0, last);
    }

    private static InetAddress ip(int... bytes) {
        try {
            return InetAddress.getByAddress(
                    new byte[] {(byte) bytes[0], (byte) bytes[1], (byte) bytes[2], (byte) bytes[3]});
        } catch (UnknownHostException e) {
            throw new AssertionError(e);
        }
    }

    private static Set<PhysicalAddress> at(int... last) {
        return Arrays.stream(last)
                .mapToObj(l -> new IpAddress(ip(l), PEER_NAME.port()))
                .collect(Collectors.toSet());
    }

    private Set<PhysicalAddress> afterAPause(BrokerId... present) {
        nanos += LookUps.PAUSE.toNanos();
        lookedUp.clear();
        return book.toAsk(Set.of(present));
    }

    /** All brokers and the name server of a site may start at the same time. */
    @Test
    void aNameThatCannotBeResolvedAtFirstIsLookedUpAgain() {
        assertEquals(at(9), book.toAsk(Set.of()));
        names.put(PEER_NAME.host(), List.of(ip(2)));
        assertEquals(at(2, 9), afterAPause());
    }

    /** As when all brokers of a cluster restart with new addresses, before the name servers know them. */
    @Test
    void theNameOfAMissingPeerIsLookedUpThoughItWasResolvedBefore() {
        names.put(PEER_NAME.host(), List.of(ip(2)));
        assertEquals(at(2, 9), afterAPause());
        names.put(PEER_NAME.host(), List.of(ip(3)));
        assertEquals(at(3, 9), afterAPause(OTHER));
        assertEquals(List.of(PEER_NAME.host()), lookedUp);
    }

    @Test
    void aNameThatHasNoAddressForAWhileKeepsItsLast() {
        names.clear();
        assertEquals(at(9), afterAPause());
    }

    @Test
    void betweenLookUpsIsAPause() {
        afterAPause();
        assertEquals(Set.of(PEER_NAME.host(), OTHER_NAME.host()), Set.copyOf(lookedUp));
        lookedUp.clear();
        book.toAsk(Set.of());
        assertEquals(List.of(), lookedUp);
    }

    @Test
    void whenAllPeersArePresentNothingIsLookedUp() {
        afterAPause(PEER, OTHER);
        assertEquals(List.of(), lookedUp);
    }

    /** In a container platform a broker has another address after each restart. */
    @Test
    void ofTheAddressesThatAPeerToldOnlyTheLastIsAsked() {
        for (int life = 20; life < 30; life++) {
            book.told(PEER, new IpAddress(ip(life), PEER_NAME.port()));
        }
        assertEquals(at(9, 29), book.toAsk(Set.of()));
        book.told(PEER, new IpAddress(ip(0, 0, 0, 0), PEER_NAME.port()));
        assertEquals(at(9, 29), book.toAsk(Set.of()));
        book.peers(Map.of(OTHER, OTHER_NAME));
        assertEquals(at(9), book.toAsk(Set.of()));
    }

    @Test
    void listeningOnAWildcardItIsAloneUntilTheAdvertisedNameHasAnAddress() throws InterruptedException {
        book = bookOf(ip(0, 0, 0, 0), Optional.of(OWN_NAME));
        twoPeers();
        assertFalse(book.isOwnKnown());
        assertEquals(Set.of(), afterAPause(PEER, OTHER));
        names.put(OWN_NAME.host(), List.of(ip(1)));
        assertEquals(at(9), afterAPause());
        assertTrue(book.isOwnKnown());
        assertEquals(at(1), Set.copyOf(toldToPeers));
    }

    @Test
    void listeningOnAnAddressItTellsThatUntilTheAdvertisedNameHasOne() throws InterruptedException {
        book = bookOf(ip(1), Optional.of(OWN_NAME));
        twoPeers();
        assertTrue(book.isOwnKnown());
        assertEquals(List.of(), toldToPeers);
        names.put(OWN_NAME.host(), List.of(ip(5)));
        afterAPause(PEER, OTHER);
        assertEquals(at(5), Set.copyOf(toldToPeers));
    }

    @Test
    void peersAreToldWhenTheAdvertisedNameGetsAnotherAddress() throws InterruptedException {
        book = bookOf(ip(0, 0, 0, 0), Optional.of(OWN_NAME));
        names.put(OWN_NAME.host(), List.of(ip(1)));
        twoPeers();
        names.put(OWN_NAME.host(), List.of(ip(2)));
        afterAPause();
        afterAPause();
        assertEquals(
                List.of(new IpAddress(ip(1), OWN_NAME.port()), new IpAddress(ip(2), OWN_NAME.port())), toldToPeers);
    }

    /** Name servers give the addresses of a host in turns. */
    @Test
    void ofSeveralAddressesOfItsNameABrokerKeepsTheOneThatItTold() throws InterruptedException {
        book = bookOf(ip(0, 0, 0, 0), Optional.of(OWN_NAME));
        names.put(OWN_NAME.host(), List.of(ip(1), ip(2)));
        twoPeers();
        names.put(OWN_NAME.host(), List.of(ip(2), ip(1)));
        afterAPause();
        assertEquals(at(1), Set.copyOf(toldToPeers));
        assertEquals(1, toldToPeers.size());
    }
}
