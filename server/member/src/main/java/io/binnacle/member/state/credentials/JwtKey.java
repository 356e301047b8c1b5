package io.binnacle.member.state.credentials;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.spec.AlgorithmParameterSpec;
import java.security.spec.MGF1ParameterSpec;
import java.security.spec.PSSParameterSpec;
import java.util.Set;
import javax.crypto.Mac;
import org.jspecify.annotations.Nullable;

/**
 * A JWT key and its signing algorithm. Maps the names in RFC 7518 and RFC 8037 to the JDK's providers. Immutable and
 * thread-safe.
 */
public final class JwtKey {

    /** The supported algorithm names. */
    public static final Set<String> ALGORITHMS = Set.of(
            "HS256", "HS384", "HS512", "RS256", "RS384", "RS512", "PS256", "PS384", "PS512", "ES256", "ES384", "ES512",
            "EdDSA");

    private final String algorithm;
    private final @Nullable Key signing;
    private final Key verifying;

    /**
     * Takes a key pair, or the same shared secret as both keys.
     *
     * @param algorithm one of {@link #ALGORITHMS}
     * @param signing null if tokens are only verified
     * @throws InvalidKeyException if the keys do not suit the algorithm or do not match each other
     */
    public JwtKey(String algorithm, @Nullable Key signing, Key verifying) throws InvalidKeyException {
        this.algorithm = algorithm;
        this.signing = signing;
        this.verifying = verifying;
        try {
            byte[] probe = new byte[1];
            if (signing == null) {
                verify(probe, probe); // checks the key type
            } else if (!verify(probe, sign(probe))) {
                throw new InvalidKeyException("auth: public and private keys don't match");
            }
        } catch (IllegalArgumentException unusable) {
            throw new InvalidKeyException(unusable.getMessage(), unusable);
        }
    }

    String algorithm() {
        return algorithm;
    }

    boolean verifiesOnly() {
        return signing == null;
    }

    byte[] sign(byte[] text) {
        if (signing == null) throw new IllegalStateException("cannot sign with a public key");
        try {
            if (isMac()) return mac(signing, text);
            Signature signature = signature();
            signature.initSign((PrivateKey) signing);
            signature.update(text);
            return signature.sign();
        } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException("no key for " + algorithm + ": " + unusable.getMessage(), unusable);
        }
    }

    boolean verify(byte[] text, byte[] by) {
        try {
            if (isMac()) return MessageDigest.isEqual(mac(verifying, text), by);
            Signature signature = signature();
            signature.initVerify((PublicKey) verifying);
            signature.update(text);
            return signature.verify(by);
        } catch (SignatureException noSignature) {
            return false; // wrong signature length or format
        } catch (GeneralSecurityException unusable) {
            throw new IllegalArgumentException("no key for " + algorithm + ": " + unusable.getMessage(), unusable);
        }
    }

    private boolean isMac() {
        return algorithm.startsWith("HS");
    }

    private byte[] mac(Key secret, byte[] text) throws GeneralSecurityException {
        Mac mac = Mac.getInstance("HmacSHA" + bits());
        mac.init(secret);
        return mac.doFinal(text);
    }

    private String bits() {
        return algorithm.substring(2);
    }

    private Signature signature() throws NoSuchAlgorithmException, GeneralSecurityException {
        return switch (algorithm.substring(0, 2)) {
            case "RS" -> Signature.getInstance("SHA" + bits() + "withRSA");
            case "ES" -> Signature.getInstance("SHA" + bits() + "withECDSAinP1363Format");
            case "Ed" -> Signature.getInstance("Ed25519");
            default -> {
                Signature signature = Signature.getInstance("RSASSA-PSS");
                int salt = Integer.parseInt(bits()) / Byte.SIZE;
                String digest = "SHA-" + bits();
                AlgorithmParameterSpec spec =
                        new PSSParameterSpec(digest, "MGF1", new MGF1ParameterSpec(digest), salt, 1);
                signature.setParameter(spec);
                yield signature;
            }
        };
    }
}
