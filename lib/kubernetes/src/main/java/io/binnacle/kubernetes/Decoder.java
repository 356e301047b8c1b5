package io.binnacle.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Decodes any value, in bounded time and memory. Thread-safe. */
public record Decoder(PrefixSurvey survey, EncryptionConfig keyring, Predicate<Bytes> masked) {
    /** Takes where the objects are, and the keys that open values. */
    public Decoder(KubernetesPrefixes prefixes, EncryptionConfig keyring) {
        this(new PrefixSurvey(prefixes, true), keyring);
    }

    /** A decoder whose prefixes follow what the survey learns. */
    public Decoder(PrefixSurvey survey, EncryptionConfig keyring) {
        this(survey, keyring, unused -> false);
    }

    /** A decoder that also masks the values of the keys in which the pattern is found. */
    public Decoder masking(Pattern keys) {
        return new Decoder(survey, keyring, key -> keys.matcher(key.toUtf8()).find());
    }

    /** What the keys of Kubernetes begin with. */
    public KubernetesPrefixes prefixes() {
        return survey.prefixes();
    }

    /** The parts of a key, or null if it is not the key of a Kubernetes object. */
    public @Nullable KubernetesKey key(Bytes key) {
        return prefixes().parse(key);
    }

    /** Whether it has the API server's {@code EncryptionConfiguration}. */
    public boolean hasConfiguration() {
        return !keyring.isEmpty();
    }

    /** Whether that configuration is known, and has no provider that reads this object. */
    public boolean isUnreadable(KeyValue pair) {
        KubernetesKey object = hasConfiguration() ? key(pair.key()) : null;
        if (object == null) return false;
        Metadata metadata = decode(pair).metadata();
        String group = metadata == null ? null : metadata.apiVersion().replaceFirst("/?[^/]*$", "");
        return !keyring.reads(object.resource(), group, pair.key(), pair.value());
    }

    public Decoded decode(KeyValue pair) {
        return decode(pair.key(), pair.value(), pair.modRevision());
    }

    /** One side of a difference, which is null where the key does not exist. */
    public @Nullable Decoded decode(@Nullable KeyValue pair, boolean reveal) {
        if (pair == null) return null;
        return reveal ? decode(pair).revealed() : decode(pair);
    }

    /**
     * Decodes a value, with its secrets masked. What cannot be decoded becomes text or hex, with a note that says why.
     *
     * @param modRevision becomes an object's {@code resourceVersion}
     */
    public Decoded decode(Bytes key, Bytes value, long modRevision) {
        String encryption = EncryptionConfig.label(value);
        Content content;
        try {
            content = Content.read(encryption.isEmpty() ? value : keyring.open(key, value));
        } catch (Undecodable closed) {
            content = new Content(ValueFormat.ENCRYPTED, value, new Node.Null(), String.valueOf(closed.getMessage()));
        }
        return new Decoded(content, encryption, modRevision, secrecy(key, content, !encryption.isEmpty()));
    }

    private Decoded.Secrecy secrecy(Bytes key, Content content, boolean encrypted) {
        if (content.format() == ValueFormat.ENCRYPTED) return Decoded.Secrecy.NONE;
        if (masked.test(key)) return content.isObject() ? Decoded.Secrecy.SECRET : Decoded.Secrecy.WHOLE;
        if (content.isObject()) {
            KubernetesKey parts = key(key);
            return parts != null && parts.kind().equals("secrets") ? Decoded.Secrecy.SECRET : Decoded.Secrecy.PARTS;
        }
        boolean whole = encrypted
                || Masks.mayBeSecret(key, content.bytes())
                || (content.tree().exists()
                        ? Masks.namesCredential(key.toUtf8())
                        : Masks.isCredential(key.toUtf8(), content.bytes().toUtf8()));
        return whole ? Decoded.Secrecy.WHOLE : Decoded.Secrecy.CREDENTIALS;
    }
}
