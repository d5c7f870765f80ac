package io.gokafka.broker.upgrade;

import io.gokafka.api.BrokerId;
import io.gokafka.api.HostPort;
import io.gokafka.api.request.RequestException;
import io.gokafka.api.transport.ClientTransport;
import io.gokafka.broker.peer.DirectCall;
import io.gokafka.broker.peer.PeerRequest;
import io.gokafka.broker.state.FeatureLevel;
import io.gokafka.common.request.DescribeFounding;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;

/**
 * The highest level that a broker allows without operator action. A broker reports it even while it is starting, so a new cluster can have
 * its features before any broker is ready.
 */
public record LevelOffer(BrokerId broker, int level) {
    private static final System.Logger LOG = System.getLogger(LevelOffer.class.getName());

    /** The first call from a cold JVM on a busy machine can take seconds. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Asks a broker for its offer. */
    public record Question() {}

    /** The request, which the previous release sends too. */
    public static final PeerRequest<Question, LevelOffer> KIND = new PeerRequest<>(
            "founding.level",
            PeerRequest.Codec.empty(new Question()),
            new PeerRequest.Codec<>(
                    (offer, out) -> {
                        out.writeUTF(offer.broker().value());
                        out.writeInt(offer.level());
                    },
                    in -> new LevelOffer(new BrokerId(in.readUTF()), in.readInt())));

    /** This broker's offer. */
    public static LevelOffer of(BrokerId self, boolean holdsLevel) {
        return new LevelOffer(self, (holdsLevel ? FeatureLevel.BASE : FeatureLevel.NEWEST).number());
    }

    /**
     * The level at which this broker bootstraps a cluster with the other founders: the newest if all of them offer it, and otherwise
     * {@link FeatureLevel#BASE}. Blocks.
     *
     * @param transport the name of the endpoint for inter-broker requests
     */
    public FeatureLevel among(List<DescribeFounding.Founder> founders, ClientTransport connections, String transport) {
        boolean allOfferNewest = isNewest()
                && founders.stream()
                        .filter(founder -> !founder.id().equals(broker))
                        .allMatch(founder -> offersNewest(founder, connections, transport));
        return allOfferNewest ? FeatureLevel.NEWEST : FeatureLevel.BASE;
    }

    private boolean isNewest() {
        return level >= FeatureLevel.NEWEST.number();
    }

    private static boolean offersNewest(
            DescribeFounding.Founder founder, ClientTransport connections, String transport) {
        HostPort address = founder.endpoints().get(transport);
        try {
            if (address != null) {
                LevelOffer offer = ask(connections, address);
                return offer.broker().equals(founder.id()) && offer.isNewest();
            }
        } catch (RequestException e) {
            LOG.log(Level.DEBUG, "Cannot get the feature level of {0}: {1}", founder.id(), e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    static LevelOffer ask(ClientTransport connections, HostPort address) throws InterruptedException {
        return KIND.ask(new Question(), call -> DirectCall.submit(connections, address, call, TIMEOUT));
    }
}
