package io.gokafka.broker.security.tls;

import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.regex.Pattern;
import javax.net.ssl.X509TrustManager;

/** Trusts only brokers. The same authority may sign the certificates of clients, so a signature alone is not enough. */
record BrokerTrust(X509TrustManager authorities, Pattern subjects) implements X509TrustManager {
    static String subject(X509Certificate certificate) {
        return certificate.getSubjectX500Principal().getName();
    }

    /** Many certificates have no subject, only host names. They would all be alike. */
    boolean isOfBroker(X509Certificate certificate) {
        String subject = subject(certificate);
        return !subject.isEmpty() && subjects.matcher(subject).matches();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkClientTrusted(chain, authType);
        checkSubject(chain[0]);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        authorities.checkServerTrusted(chain, authType);
        checkSubject(chain[0]);
    }

    private void checkSubject(X509Certificate certificate) throws CertificateException {
        if (!isOfBroker(certificate)) {
            throw new CertificateException(
                    "the subject '" + subject(certificate) + "' is not that of a broker; see tls-broker-subjects");
        }
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}
