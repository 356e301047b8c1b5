package io.binnacle.etcd.config;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.RSAPrivateCrtKey;
import java.security.spec.ECFieldFp;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPoint;
import java.security.spec.ECPublicKeySpec;
import java.security.spec.NamedParameterSpec;
import java.security.spec.RSAPublicKeySpec;

/**
 * Derives the public key when only a private key is configured. Runs once at startup; neither fast nor constant-time.
 */
final class PublicHalf {

    private PublicHalf() {}

    static PublicKey of(PrivateKey key) throws InvalidKeyException {
        try {
            return switch (key) {
                case RSAPrivateCrtKey rsa ->
                    KeyFactory.getInstance("RSA")
                            .generatePublic(new RSAPublicKeySpec(rsa.getModulus(), rsa.getPublicExponent()));
                case ECPrivateKey ec ->
                    KeyFactory.getInstance("EC")
                            .generatePublic(new ECPublicKeySpec(times(ec.getS(), ec.getParams()), ec.getParams()));
                case EdECPrivateKey ed -> edwards(ed);
                default ->
                    throw new InvalidKeyException(
                            "cannot derive a public key from a private key of type " + key.getAlgorithm());
            };
        } catch (InvalidKeyException known) {
            throw known;
        } catch (GeneralSecurityException unusable) {
            throw new InvalidKeyException(unusable.getMessage(), unusable);
        }
    }

    /** The JDK derives a key pair from the bytes of its random source, so supply the private key as those bytes. */
    private static PublicKey edwards(EdECPrivateKey key) throws GeneralSecurityException {
        byte[] seed =
                key.getBytes().orElseThrow(() -> new InvalidKeyException("the private key does not expose its bytes"));
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        generator.initialize(NamedParameterSpec.ED25519, new SecureRandom() {
            private static final long serialVersionUID = 1L;

            @Override
            public void nextBytes(byte[] bytes) {
                System.arraycopy(seed, 0, bytes, 0, bytes.length);
            }
        });
        return generator.generateKeyPair().getPublic();
    }

    /** Multiplies the curve's generator by a scalar using double-and-add. */
    private static ECPoint times(BigInteger factor, ECParameterSpec curve) {
        BigInteger prime = ((ECFieldFp) curve.getCurve().getField()).getP();
        BigInteger a = curve.getCurve().getA();
        ECPoint sum = ECPoint.POINT_INFINITY;
        for (int bit = factor.bitLength() - 1; bit >= 0; bit--) {
            sum = sum(sum, sum, a, prime);
            if (factor.testBit(bit)) sum = sum(sum, curve.getGenerator(), a, prime);
        }
        return sum;
    }

    private static ECPoint sum(ECPoint one, ECPoint other, BigInteger a, BigInteger prime) {
        if (one.equals(ECPoint.POINT_INFINITY)) return other;
        if (other.equals(ECPoint.POINT_INFINITY)) return one;
        BigInteger x = one.getAffineX();
        BigInteger y = one.getAffineY();
        boolean same = one.equals(other);
        if (!same && x.equals(other.getAffineX())) return ECPoint.POINT_INFINITY;
        BigInteger rise = same
                ? x.pow(2).multiply(BigInteger.valueOf(3)).add(a)
                : other.getAffineY().subtract(y);
        BigInteger run = same ? y.shiftLeft(1) : other.getAffineX().subtract(x);
        BigInteger slope = rise.multiply(run.modInverse(prime)).mod(prime);
        BigInteger newX = slope.pow(2).subtract(x).subtract(other.getAffineX()).mod(prime);
        return new ECPoint(newX, slope.multiply(x.subtract(newX)).subtract(y).mod(prime));
    }
}
