package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import io.binnacle.yaml.YamlText;
import io.binnacle.yaml.YamlValue;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The keys of an API server's {@code EncryptionConfiguration}. Immutable. */
public final class EncryptionConfig {
    public static final EncryptionConfig EMPTY = new EncryptionConfig(List.of());

    private static final Bytes ENCRYPTED = Bytes.utf8("k8s:enc:");
    private static final int LABEL_BYTES_MAX = 512;
    /** A colon ends the key's name, except in the time with which k3s and RKE2 end it. */
    private static final Pattern LABEL =
            Pattern.compile("(k8s:enc:\\w+:v\\d+:[^:\\p{Cc}\ufffd]*(:\\d\\d:\\d\\d(Z|[+-]\\d\\d:\\d\\d))?):");

    private static final Pattern LINE = Pattern.compile("yaml: (line \\d+)");
    /** The API server still takes the older name. */
    private static final List<String> KINDS = List.of("EncryptionConfiguration", "EncryptionConfig");

    private static final String SECRETBOX = "secretbox";
    private static final List<String> PROVIDERS = List.of("aescbc", "aesgcm", SECRETBOX);
    private static final int CBC_IV_BYTES = 16;
    private static final int GCM_NONCE_BYTES = 12;
    private static final int GCM_TAG_BYTES = 16;

    /** The prefix is what the values of this key begin with. */
    private record Key(String provider, Bytes prefix, SecretKeySpec secret) {}

    /** How some resources are stored. {@code labels} has those of the KMS providers, and an empty one for identity. */
    private record Rule(List<String> resources, List<Key> keys, List<String> labels) {}

    private final List<Rule> rules;
    private final List<Key> keys;

    private EncryptionConfig(List<Rule> rules) {
        this.rules = rules;
        keys = rules.stream().flatMap(rule -> rule.keys.stream()).toList();
    }

    /** Reads the file of the API server's {@code --encryption-provider-config}. Errors never quote a key. */
    public static EncryptionConfig read(Path file) throws IOException {
        YamlValue configuration;
        try {
            configuration = YamlValue.read(file);
        } catch (YamlText.Malformed mayQuoteAKey) {
            Matcher line = LINE.matcher(String.valueOf(mayQuoteAKey.getMessage()));
            throw new IOException(file + " is no EncryptionConfiguration in YAML or JSON: it is malformed"
                    + (line.find() ? " near " + line.group(1) : ""));
        }
        if (!KINDS.contains(configuration.get("kind").text())) {
            throw new IOException(file + " is no EncryptionConfiguration in YAML or JSON;"
                    + " give the file of the API server's --encryption-provider-config");
        }
        List<Rule> rules = new ArrayList<>();
        for (YamlValue rule : configuration.get("resources").elements()) rules.add(rule(file, rule));
        return new EncryptionConfig(List.copyOf(rules));
    }

    private static Rule rule(Path file, YamlValue rule) throws IOException {
        List<Key> keys = new ArrayList<>();
        List<String> labels = new ArrayList<>();
        for (YamlValue entry : rule.get("providers").elements()) {
            int known = keys.size();
            for (String provider : PROVIDERS) {
                for (YamlValue key : entry.get(provider).get("keys").elements()) keys.add(key(file, provider, key));
            }
            String kms = entry.get("kms").get("name").text();
            String version = entry.get("kms").get("apiVersion").text();
            if (!kms.isEmpty()) {
                labels.add(label(Bytes.utf8("k8s:enc:kms:" + (version.isEmpty() ? "v1" : version) + ":" + kms + ":")));
            } else if (keys.size() == known) {
                labels.add(""); // identity is the only other provider
            }
        }
        // The core group has an empty name, whose dot may be left out.
        List<String> resources = rule.get("resources").elements().stream()
                .map(name -> name.text().contains(".") ? name.text() : name.text() + ".")
                .toList();
        return new Rule(resources, keys, labels);
    }

    boolean isEmpty() {
        return rules.isEmpty();
    }

    /**
     * Whether an API server with this configuration reads a value. The most specific rules for its resource apply.
     *
     * @param group null if the value does not tell it; any group's rule may then apply
     */
    boolean reads(String resource, @Nullable String group, Bytes etcdKey, Bytes value) {
        String label = label(value);
        for (String start : List.of(resource + ".", "*.", "*.*")) {
            Predicate<String> names = name ->
                    (group == null || start.equals("*.*")) ? name.startsWith(start) : name.equals(start + group);
            List<Rule> applying = rules.stream()
                    .filter(rule -> rule.resources.stream().anyMatch(names))
                    .toList();
            if (applying.isEmpty()) continue;
            return applying.stream()
                    .anyMatch(rule -> rule.labels.contains(label) || open(rule.keys, etcdKey, value) != null);
        }
        return label.isEmpty();
    }

    private static Key key(Path file, String provider, YamlValue key) throws IOException {
        String name = key.get("name").text();
        byte[] secret;
        try {
            secret = Base64.getDecoder().decode(key.get("secret").text().replaceAll("[\r\n]", ""));
        } catch (IllegalArgumentException noBase64) {
            secret = new byte[0];
        }
        boolean aes = !provider.equals(SECRETBOX);
        if (secret.length != 32 && !(aes && (secret.length == 16 || secret.length == 24))) {
            throw new IOException("%s: the secret of the %s key \"%s\" must be %s bytes in Base64"
                    .formatted(file, provider, name, aes ? "16, 24 or 32" : "32"));
        }
        Bytes prefix = Bytes.utf8("k8s:enc:" + provider + ":v1:" + name + ":");
        return new Key(provider, prefix, new SecretKeySpec(secret, "AES"));
    }

    /** Such as {@code k8s:enc:aescbc:v1:key1}; empty for a value that is not encrypted. */
    public static String label(Bytes value) {
        if (!value.startsWith(ENCRYPTED)) return "";
        Matcher label = LABEL.matcher(
                value.slice(0, Math.min(value.length(), LABEL_BYTES_MAX)).toUtf8());
        return label.lookingAt() ? label.group(1) : ENCRYPTED.toUtf8();
    }

    /** Decrypts a value. */
    Bytes open(Bytes etcdKey, Bytes value) throws Undecodable {
        Bytes plain = open(keys, etcdKey, value);
        if (plain != null) return plain;
        boolean named = keys.stream().anyMatch(key -> value.startsWith(key.prefix()));
        if (label(value).startsWith("k8s:enc:kms:")) throw new Undecodable("Only the KMS plugin can open this value.");
        if (named) throw new Undecodable("The key of that name in --encryption-config does not open this value.");
        throw new Undecodable("To open this value, give --encryption-config a file that has its key.");
    }

    /** Key names need not be unique, so every key with the name in the value's prefix is tried. */
    private static @Nullable Bytes open(List<Key> keys, Bytes etcdKey, Bytes value) {
        for (Key key : keys) {
            if (!value.startsWith(key.prefix())) continue;
            Bytes plain = open(key, etcdKey, value.slice(key.prefix().length(), value.length()));
            if (plain != null) return plain;
        }
        return null;
    }

    private static @Nullable Bytes open(Key key, Bytes etcdKey, Bytes sealed) {
        try {
            return switch (key.provider()) {
                case SECRETBOX -> SecretBox.open(key.secret().getEncoded(), sealed);
                case "aesgcm" -> openGcm(key.secret(), etcdKey, sealed);
                default -> openCbc(key.secret(), sealed);
            };
        } catch (GeneralSecurityException wrongKeyOrDamaged) {
            return null;
        }
    }

    private static @Nullable Bytes openGcm(SecretKeySpec secret, Bytes etcdKey, Bytes sealed)
            throws GeneralSecurityException {
        if (sealed.length() < GCM_NONCE_BYTES + GCM_TAG_BYTES) return null;
        byte[] bytes = sealed.toByteArray();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, secret, new GCMParameterSpec(8 * GCM_TAG_BYTES, bytes, 0, GCM_NONCE_BYTES));
        cipher.updateAAD(etcdKey.toByteArray());
        return Bytes.of(cipher.doFinal(bytes, GCM_NONCE_BYTES, bytes.length - GCM_NONCE_BYTES));
    }

    /**
     * CBC is not authenticated, and one wrong key in 256 yields valid padding. So the plaintext must also begin like
     * protobuf, JSON, CBOR or a compressed object.
     */
    private static @Nullable Bytes openCbc(SecretKeySpec secret, Bytes sealed) throws GeneralSecurityException {
        if (sealed.length() <= CBC_IV_BYTES) return null;
        byte[] bytes = sealed.toByteArray();
        Cipher cipher = Cipher.getInstance("AES/CBC/PKCS5Padding");
        cipher.init(Cipher.DECRYPT_MODE, secret, new IvParameterSpec(bytes, 0, CBC_IV_BYTES));
        Bytes plain = Bytes.of(cipher.doFinal(bytes, CBC_IV_BYTES, bytes.length - CBC_IV_BYTES));
        return Compression.isFramed(plain) || Content.claimed(plain) != ValueFormat.BINARY ? plain : null;
    }
}
