package io.binnacle.tls;

import io.binnacle.base.Bytes;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.NoSuchAlgorithmException;
import java.security.NoSuchProviderException;
import java.security.Principal;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CertificateEncodingException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.PSSParameterSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Date;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that Go reads and the JDK does not: its subject or issuer is empty, or its critical alternative names
 * include one that the JDK dislikes. The JDK parses a copy without these traits, which supplies the other fields. The
 * signature is checked on the original. Immutable.
 */
class LenientCertificate extends X509Certificate {
    private static final long serialVersionUID = 1L;

    private static final int BYTES_MAX = 60_000; // far above any real certificate
    private static final int EXTENSIONS = 0xa3;
    static final X500Principal PLACEHOLDER = new X500Principal("O=none");
    private static final byte[] ALTERNATIVES = Der.oid(HostNames.ALTERNATIVES);

    private final byte[] encoded;
    private final byte[] signed;
    private final X500Principal issuer;
    private final X500Principal subject;
    final X509Certificate copy;
    private boolean criticalNames; // set while the copy is made

    /** Parses the certificate at the start of these bytes. Fails as the JDK does if another trait is to blame. */
    static X509Certificate parse(Bytes der) throws CertificateException {
        try {
            return byJdk(der.toByteArray());
        } catch (CertificateException refused) {
            try {
                return new LenientCertificate(der, null);
            } catch (CertificateException again) {
                refused.addSuppressed(again);
                throw refused;
            }
        }
    }

    private static X509Certificate byJdk(byte[] der) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
    }

    /** The extension whose encoded id is {@code hidden} is left out of the copy. */
    LenientCertificate(Bytes der, byte @Nullable [] hidden) throws CertificateException {
        Der.Element whole = Der.read(der);
        List<Der.Element> fields = whole.part(0).parts();
        int issuerAt = whole.part(0).part(0).tag() == Der.FIELD ? 3 : 2; // after version, serial number and algorithm
        int subjectAt = issuerAt + 2;
        if (fields.size() <= subjectAt || whole.content().length() > BYTES_MAX) throw Der.malformed();
        encoded = whole.encoded();
        signed = whole.part(0).encoded();
        issuer = principal(fields.get(issuerAt));
        subject = principal(fields.get(subjectAt));
        byte[][] copied = new byte[fields.size()][];
        for (int at = 0; at < copied.length; at++) {
            Der.Element field = fields.get(at);
            copied[at] = field.tag() == EXTENSIONS ? withOptionalNames(field, hidden) : field.encoded();
        }
        copied[issuerAt] = PLACEHOLDER.getEncoded();
        copied[subjectAt] = new X500Principal("O=other").getEncoded();
        byte[][] parts = whole.parts().stream().map(Der.Element::encoded).toArray(byte[][]::new);
        parts[0] = Der.of(whole.part(0).tag(), copied);
        copy = byJdk(Der.of(whole.tag(), parts));
    }

    private static X500Principal principal(Der.Element name) throws CertificateParsingException {
        try {
            return new X500Principal(name.encoded());
        } catch (IllegalArgumentException malformed) {
            throw new CertificateParsingException("malformed name", malformed);
        }
    }

    /** The JDK tolerates an extension that it cannot parse, unless it is critical. */
    private byte[] withOptionalNames(Der.Element field, byte @Nullable [] hidden) throws CertificateParsingException {
        List<byte[]> extensions = new ArrayList<>();
        for (Der.Element extension : field.part(0).parts()) {
            if (Arrays.equals(extension.part(0).encoded(), hidden)) continue;
            boolean flagged = Arrays.equals(extension.part(0).encoded(), ALTERNATIVES)
                    && extension.part(1).tag() == Der.BOOLEAN;
            criticalNames |= flagged && !extension.part(1).content().equals(Bytes.of(new byte[1]));
            extensions.add(
                    flagged
                            ? Der.of(
                                    Der.SEQUENCE,
                                    ALTERNATIVES,
                                    extension.part(2).encoded())
                            : extension.encoded());
        }
        return Der.of(EXTENSIONS, Der.of(Der.SEQUENCE, extensions.toArray(byte[][]::new)));
    }

    @Override
    public void verify(PublicKey key) throws NoSuchAlgorithmException, InvalidKeyException, SignatureException {
        verify(key, Signature.getInstance(getSigAlgName()));
    }

    @Override
    public void verify(PublicKey key, @Nullable String provider)
            throws NoSuchAlgorithmException, NoSuchProviderException, InvalidKeyException, SignatureException {
        if (provider == null) verify(key);
        else verify(key, Signature.getInstance(getSigAlgName(), provider));
    }

    private void verify(PublicKey key, Signature signature) throws InvalidKeyException, SignatureException {
        signature.initVerify(key);
        if (getSigAlgName().equals(CertificateSignatures.PSS)) {
            try {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance(CertificateSignatures.PSS);
                parameters.init(getSigAlgParams());
                signature.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
            } catch (GeneralSecurityException | IOException malformed) {
                throw new SignatureException("malformed parameters", malformed);
            }
        }
        signature.update(signed);
        if (!signature.verify(getSignature())) throw new SignatureException("the signature does not match");
    }

    @Override
    public byte[] getEncoded() throws CertificateEncodingException {
        return encoded.clone();
    }

    @Override
    public byte[] getTBSCertificate() {
        return signed.clone();
    }

    @Override
    public X500Principal getIssuerX500Principal() {
        return issuer;
    }

    @Override
    public X500Principal getSubjectX500Principal() {
        return subject;
    }

    @Override
    @SuppressWarnings("deprecation") // abstract all the same
    public Principal getIssuerDN() {
        return issuer;
    }

    @Override
    @SuppressWarnings("deprecation") // abstract all the same
    public Principal getSubjectDN() {
        return subject;
    }

    @Override
    public @Nullable Set<String> getCriticalExtensionOIDs() {
        if (!criticalNames) return copy.getCriticalExtensionOIDs();
        Set<String> critical = new HashSet<>(copy.getCriticalExtensionOIDs());
        critical.add(HostNames.ALTERNATIVES);
        return critical;
    }

    @Override
    public @Nullable Set<String> getNonCriticalExtensionOIDs() {
        if (!criticalNames) return copy.getNonCriticalExtensionOIDs();
        Set<String> others = new HashSet<>(copy.getNonCriticalExtensionOIDs());
        others.remove(HostNames.ALTERNATIVES);
        return others;
    }

    @Override
    public String toString() {
        return "certificate " + getSerialNumber() + " of \"" + subject + "\", issued by \"" + issuer + "\"";
    }

    @Override
    public void checkValidity() throws CertificateExpiredException, CertificateNotYetValidException {
        copy.checkValidity();
    }

    @Override
    public void checkValidity(Date date) throws CertificateExpiredException, CertificateNotYetValidException {
        copy.checkValidity(date);
    }

    @Override
    public int getVersion() {
        return copy.getVersion();
    }

    @Override
    public BigInteger getSerialNumber() {
        return copy.getSerialNumber();
    }

    @Override
    public Date getNotBefore() {
        return copy.getNotBefore();
    }

    @Override
    public Date getNotAfter() {
        return copy.getNotAfter();
    }

    @Override
    public PublicKey getPublicKey() {
        return copy.getPublicKey();
    }

    @Override
    public byte[] getSignature() {
        return copy.getSignature();
    }

    @Override
    public String getSigAlgName() {
        return copy.getSigAlgName();
    }

    @Override
    public String getSigAlgOID() {
        return copy.getSigAlgOID();
    }

    @Override
    public byte[] getSigAlgParams() {
        return copy.getSigAlgParams();
    }

    @Override
    public boolean[] getIssuerUniqueID() {
        return copy.getIssuerUniqueID();
    }

    @Override
    public boolean[] getSubjectUniqueID() {
        return copy.getSubjectUniqueID();
    }

    @Override
    public boolean @Nullable [] getKeyUsage() {
        return copy.getKeyUsage();
    }

    @Override
    public int getBasicConstraints() {
        return copy.getBasicConstraints();
    }

    @Override
    public byte[] getExtensionValue(String oid) {
        return copy.getExtensionValue(oid);
    }

    @Override
    public boolean hasUnsupportedCriticalExtension() {
        return copy.hasUnsupportedCriticalExtension();
    }
}
