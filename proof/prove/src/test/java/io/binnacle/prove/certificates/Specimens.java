package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.OpenSsl.EXPIRED;
import static io.binnacle.prove.certificates.OpenSsl.P256;
import static io.binnacle.prove.certificates.Specimen.Verdict.BAD;
import static io.binnacle.prove.certificates.Specimen.Verdict.CLIENT_ONLY;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD_HERE;
import static io.binnacle.prove.certificates.Specimen.Verdict.SERVER_ONLY;

import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.certificates.Specimen.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** Certificates as people and their tools make them, each with etcd's verdict. All are for 127.0.0.1. */
final class Specimens {
    static final String CA = "basicConstraints=critical,CA:true";
    static final String HOST = "subjectAltName=IP:127.0.0.1";
    static final String BOTH = HOST + "|extendedKeyUsage=serverAuth,clientAuth";
    private static final String NO_IDS = "|subjectKeyIdentifier=none|authorityKeyIdentifier=none";
    static final String P521 = "EC -pkeyopt ec_paramgen_curve:P-521";
    static final String PSS = "-sigopt rsa_padding_mode:pss -sigopt rsa_pss_saltlen:";

    final OpenSsl openssl;
    final Issued root;
    /** Those that BoringSSL can handle. The first is an ordinary one under {@link #root}. */
    final List<Specimen> common = new ArrayList<>();
    /** Those that need the JDK's TLS. */
    final List<Specimen> uncommon = new ArrayList<>();
    /** Those among the common ones that the JDK's TLS cannot parse. */
    final List<Specimen> nameless = new ArrayList<>();
    /** Ordinary certificates in other file formats. */
    final List<Specimen> encodings = new ArrayList<>();

    private int names;

    Specimens(OpenSsl openssl) {
        this.openssl = openssl;
        this.root = root(CA);
        usages();
        profiles();
        int named = common.size();
        emptyNames();
        nameless.addAll(common.subList(named, common.size()));
        nameless.removeIf(each -> each.name().matches("no subject, critical,(URI:spiffe.*)?"));
        keys();
        authorities();
        chains();
        constraints();
        keyFormats();
        textFormats();
    }

    List<Specimen> all() {
        return List.of(common, uncommon, encodings).stream()
                .flatMap(List::stream)
                .toList();
    }

    static String rsa(int bits) {
        return "RSA -pkeyopt rsa_keygen_bits:" + bits;
    }

    String name() {
        return "/CN=n" + names++;
    }

    Issued root(String extensions) {
        return root(P256, extensions);
    }

    Issued root(String algorithm, String extensions) {
        return openssl.issue(name(), openssl.key(algorithm), null, extensions, "");
    }

    Issued under(Issued issuer) {
        return under(issuer, BOTH);
    }

    Issued under(Issued issuer, String extensions) {
        return under(issuer, P256, extensions, "");
    }

    Issued under(Issued issuer, String algorithm, String extensions, String options) {
        return openssl.issue(name(), openssl.key(algorithm), issuer, extensions, options);
    }

    static Specimen of(String name, Verdict verdict, Issued trusted, Issued... chain) {
        StringBuilder shown = new StringBuilder();
        for (Issued link : chain) shown.append(link.certificate());
        return new Specimen(name, verdict, trusted.certificate(), shown.toString(), chain[0].key());
    }

    private static Issued bundle(Issued first, Issued second) {
        return new Issued(first.certificate() + second.certificate(), "");
    }

    private void leaf(Verdict verdict, String extensions) {
        common.add(of("leaf " + extensions, verdict, root, under(root, extensions)));
    }

    private void usages() {
        leaf(GOOD, BOTH);
        leaf(GOOD, HOST);
        leaf(CLIENT_ONLY, "");
        leaf(CLIENT_ONLY, HOST + "|extendedKeyUsage=clientAuth");
        leaf(SERVER_ONLY, HOST + "|extendedKeyUsage=serverAuth");
        leaf(GOOD, HOST + "|extendedKeyUsage=critical,anyExtendedKeyUsage");
        leaf(BAD, HOST + "|extendedKeyUsage=codeSigning,1.2.3.4");
        leaf(GOOD, BOTH + "|keyUsage=critical,digitalSignature");
        leaf(GOOD, BOTH + "|nsCertType=email");
        leaf(GOOD, BOTH + "|" + CA);
        leaf(GOOD, BOTH + "|1.2.3.4=DER:0500");
        leaf(BAD, BOTH + "|1.2.3.4=critical,DER:0500");
        leaf(GOOD, BOTH + "|crlDistributionPoints=critical,URI:http://crl.invalid/a");
        leaf(GOOD, BOTH + "|certificatePolicies=critical,1.2.3.4");
        leaf(GOOD, HOST + ",DNS:*.a_b.invalid,URI:spiffe://cluster.invalid/etcd,URI:etcd,email:a@b.invalid");
        common.add(of("expired leaf", BAD, root, under(root, P256, BOTH, EXPIRED)));
        uncommon.add(of("EC, keyAgreement", GOOD, root, under(root, BOTH + "|keyUsage=keyAgreement")));
        Issued enciphering = under(root, rsa(2048), BOTH + "|keyUsage=critical,keyEncipherment", "");
        uncommon.add(of("RSA, keyEncipherment", GOOD, root, enciphering));
    }

    /** The extensions and key formats that these tools write by default. */
    private void profiles() {
        String usual = BOTH + "|keyUsage=critical,digitalSignature,keyEncipherment|basicConstraints=critical,CA:false";
        Issued kubeadm = root(
                rsa(2048),
                CA + "|keyUsage=critical,digitalSignature,keyEncipherment,keyCertSign" + "|subjectAltName=DNS:etcd-ca");
        Issued member = under(kubeadm, rsa(3072), usual, "");
        common.add(of("kubeadm", GOOD, kubeadm, new Issued(member.certificate(), traditional(member.key()))));
        Issued cfssl = root(CA + ",pathlen:2|keyUsage=critical,keyCertSign,cRLSign");
        common.add(of("cfssl", GOOD, cfssl, under(cfssl, usual)));
        leaf(GOOD, "subjectAltName=DER:3008820087047f000001"); // cfssl, with "" among the hosts
    }

    /** cert-manager and SPIFFE leave the subject empty, and so the issuer of a self-signed one. */
    private void emptyNames() {
        for (String names : List.of("critical,", "", "critical,URI:spiffe://a_b.invalid/etcd,", "critical,URI:etcd,")) {
            Issued leaf = openssl.issue("/", openssl.key(P256), root, "subjectAltName=" + names + "IP:127.0.0.1", "");
            common.add(of("no subject, " + names, GOOD, root, leaf));
        }
        common.add(of("no name at all", CLIENT_ONLY, root, openssl.issue("/", openssl.key(P256), root, "", "")));
        Issued unnamed = openssl.issue("/", openssl.key(rsa(2048)), null, CA, "");
        common.add(of("no issuer", GOOD, unnamed, under(unnamed)));
        common.add(of("no issuer, RSA-PSS", GOOD, unnamed, under(unnamed, P256, BOTH, "-md sha256 " + PSS + "digest")));
        Issued impostor = openssl.issue("/", openssl.key(rsa(1024)), null, CA, "");
        common.add(of("no issuer, and another key", BAD, unnamed, under(impostor)));
    }

    private void keys() {
        for (String key : List.of(rsa(1024), rsa(2048), rsa(3072), "EC -pkeyopt ec_paramgen_curve:P-384")) {
            common.add(of("leaf " + key, GOOD, root, under(root, key, BOTH, "")));
            Issued authority = root(key, CA);
            common.add(of("CA " + key, GOOD, authority, under(authority)));
        }
        for (String key : List.of(P521, "ED25519"))
            uncommon.add(of("leaf " + key, GOOD, root, under(root, key, BOTH, "")));
        Issued weak = root(rsa(768), CA);
        common.add(of("CA with 768 bits", BAD, weak, under(weak)));
        Issued rsa = root(rsa(2048), CA);
        signed(GOOD, rsa, "-md sha512");
        signed(GOOD, rsa, "-md sha256 " + PSS + "digest");
        signed(GOOD_HERE, rsa, "-md sha256 " + PSS + "max");
        signed(BAD, rsa, "-md sha1 " + PSS + "digest");
        signed(BAD, rsa, "-md sha1");
        signed(BAD, rsa, "-md md5");
        common.add(of("ECDSA with SHA-1", BAD, root, under(root, P256, BOTH, "-md sha1")));
        Issued old = openssl.issue(name(), rsa.key(), null, CA, "-md sha1");
        common.add(of("CA that signed itself with SHA-1", GOOD, old, under(old)));
    }

    private void signed(Verdict verdict, Issued authority, String options) {
        common.add(of("signed " + options, verdict, authority, under(authority, P256, BOTH, options)));
    }

    /** Tries extensions on a root and on an intermediate. */
    private void authority(Verdict verdict, String extensions, String ofLeaf) {
        Issued top = root(extensions);
        common.add(of("CA " + extensions + " over " + ofLeaf, verdict, top, under(top, ofLeaf)));
        Issued middle = under(root, extensions);
        common.add(of("intermediate " + extensions + " over " + ofLeaf, verdict, root, under(middle, ofLeaf), middle));
    }

    private void authorities() {
        authority(GOOD, CA + NO_IDS, BOTH + NO_IDS);
        authority(GOOD, "basicConstraints=CA:true,pathlen:0|keyUsage=keyCertSign", BOTH);
        authority(BAD, CA + "|keyUsage=digitalSignature", BOTH);
        authority(BAD, "basicConstraints=CA:false", BOTH);
        authority(BAD, "keyUsage=keyCertSign", BOTH);
        authority(SERVER_ONLY, CA + "|extendedKeyUsage=serverAuth", BOTH);
        authority(GOOD, CA + "|extendedKeyUsage=anyExtendedKeyUsage", BOTH);
        authority(BAD, CA + "|1.2.3.4=critical,DER:0500", BOTH);
        Issued bare = root("");
        boolean first = openssl.run("x509 -noout -text", bare.certificate()).contains("Version: 1");
        common.add(of("CA without extensions", first ? GOOD : BAD, bare, under(bare))); // OpenSSL 3.2 writes version 3
        Issued bareMiddle = under(root, "");
        common.add(of("intermediate without extensions", BAD, root, under(bareMiddle), bareMiddle));
        for (String extensions : List.of(BOTH + "|basicConstraints=CA:false", HOST + "|" + CA)) {
            Issued self = root(extensions);
            common.add(of("self-signed " + extensions, GOOD, self, self));
        }
        Issued pinned = under(root(CA));
        common.add(of("leaf as its own CA", GOOD, pinned, pinned));
        common.add(of("unknown CA", BAD, root, under(root(CA))));
        renewedAuthorities();
    }

    private void renewedAuthorities() {
        for (int order = 0; order < 4; order++) {
            String name = name();
            Issued good = openssl.issue(name, openssl.key(P256), null, CA, "");
            Issued expired = openssl.issue(name, order < 2 ? good.key() : openssl.key(P256), null, CA, EXPIRED);
            Issued both = order % 2 == 0 ? bundle(expired, good) : bundle(good, expired);
            common.add(of("expired CA beside its successor " + order, GOOD, both, under(good)));
            if (order == 2) common.add(of("under the expired one", BAD, both, under(expired)));
        }
        String name = name();
        Issued before = openssl.issue(name, openssl.key(P256), null, CA + "|subjectKeyIdentifier=01:02", "");
        Issued after = openssl.issue(name, before.key(), null, CA, "");
        common.add(of("CA renewed with another key identifier", GOOD, after, under(before)));
    }

    private void chains() {
        Issued upper = under(root, CA);
        Issued lower = under(upper, CA);
        Issued leaf = under(lower);
        common.add(of("chain in order", GOOD, root, leaf, lower, upper));
        common.add(of("chain reversed, with root and repeats", GOOD, root, leaf, root, upper, lower, lower));
        common.add(of("chain with a stranger", GOOD, root, leaf, root(CA), lower, upper));
        common.add(of("chain with a gap", BAD, root, leaf, lower));
        Issued trusted = under(root(CA), CA);
        common.add(of("intermediate as the only CA", GOOD, trusted, under(trusted)));
        String name = name();
        Issued expired = openssl.issue(name, openssl.key(P256), root, CA, EXPIRED);
        Issued renewed = openssl.issue(name, expired.key(), root, CA, "");
        common.add(of("expired intermediate", BAD, root, under(expired), expired));
        common.add(of("expired intermediate before its renewal", GOOD, root, under(expired), expired, renewed));
        String crossed = name();
        Issued next = openssl.issue(crossed, openssl.key(P256), null, CA, "");
        common.add(of("cross-signed", GOOD, root, under(next), next, openssl.issue(crossed, next.key(), root, CA, "")));
        Issued flat = root(CA + ",pathlen:0");
        Issued deep = under(flat, CA);
        common.add(of("path too long", BAD, flat, under(deep), deep));
        Issued other = root(CA + ",pathlen:0");
        Issued listed = under(other, CA);
        common.add(of("path too long, but cut short", GOOD, bundle(other, listed), under(listed), listed));
    }

    private void constraints() {
        String inside = CA + "|nameConstraints=critical,permitted;DNS:in.invalid";
        authority(GOOD, inside, HOST + ",DNS:in.invalid,DNS:*.IN.invalid");
        authority(BAD, inside, HOST + ",DNS:within.invalid");
        authority(BAD, CA + "|nameConstraints=permitted;DNS:.in.invalid", HOST + ",DNS:in.invalid");
        authority(GOOD, CA + "|nameConstraints=permitted;DNS:.in.invalid", HOST + ",DNS:a.in.invalid");
        authority(BAD, CA + "|nameConstraints=excluded;DNS:a.in.invalid", HOST + ",DNS:*.in.invalid");
        authority(GOOD, CA + "|nameConstraints=permitted;IP:127.0.0.0/255.0.0.0", HOST + ",DNS:in.invalid");
        authority(BAD, CA + "|nameConstraints=permitted;IP:10.0.0.0/255.0.0.0", HOST);
        String others = CA + "|nameConstraints=permitted;URI:in.invalid,permitted;email:in.invalid";
        authority(GOOD, others, HOST + ",URI:spiffe://in.invalid/a,email:a@in.invalid");
        authority(BAD, others, HOST + ",URI:spiffe://out.invalid/in.invalid");
        authority(BAD, others, HOST + ",email:in.invalid@out.invalid");
        Issued limited = root(inside);
        Issued named = openssl.issue("/CN=out.invalid", openssl.key(P256), limited, HOST, "");
        common.add(of("common name outside the constraints", GOOD, limited, named));
        String policy = "|certificatePolicies=1.2.3.4";
        Issued strict = under(root, CA + policy + "|policyConstraints=critical,requireExplicitPolicy:0");
        common.add(of("required policy", GOOD, root, under(strict, BOTH + policy), strict));
        common.add(of("required policy missing", BAD, root, under(strict), strict));
    }

    private String traditional(String key) {
        return openssl.run("pkey -traditional", key);
    }

    private void keyFormats() {
        Issued ec = under(root);
        Issued rsa = under(root, rsa(2048), BOTH, "");
        String sec1 = traditional(ec.key());
        keyFormat("PKCS #1", rsa, traditional(rsa.key()));
        keyFormat("SEC 1", ec, sec1);
        keyFormat("SEC 1 after its parameters", ec, openssl.run("ecparam -name prime256v1", "") + sec1);
        keyFormat("SEC 1 without the public key", ec, openssl.run("ec -no_public", sec1));
        keyFormat("SEC 1 labelled as PKCS #8", ec, sec1.replace("EC PRIVATE", "PRIVATE"));
        keyFormat("PKCS #8 labelled as PKCS #1", rsa, rsa.key().replace("PRIVATE", "RSA PRIVATE"));
        keyFormat("key with a header", ec, ec.key().replaceFirst("-\n", "-\nComment: made-by-hand\n\n"));
        String together = ec.key() + ec.certificate();
        encodings.add(new Specimen("key and certificate in one file", GOOD, root.certificate(), together, together));
    }

    private void keyFormat(String name, Issued issued, String key) {
        encodings.add(new Specimen(name, GOOD, root.certificate(), issued.certificate(), key));
    }

    private void textFormats() {
        textFormat("CRLF", text -> text.replace("\n", "\r\n"));
        textFormat("spaces at the ends of lines", text -> text.replace("\n", " \t\n"));
        textFormat("no final newline", String::strip);
        textFormat("long lines", text -> text.replaceAll("(?<=[^-])\n(?=[^-])", ""));
        textFormat("text around the blocks", text -> "Bag Attributes\n  id: 01\nsubject=CN = é-1\n" + text + "-- end");
        Specimen plain = common.getFirst();
        String ca = plain.authorities();
        caFormat("CA with a byte order mark", GOOD_HERE, "\uFEFF" + ca);
        caFormat("CA as X509 CERTIFICATE", GOOD, ca.replace("CERTIFICATE", "X509 CERTIFICATE"));
        caFormat("CA as TRUSTED CERTIFICATE", GOOD, openssl.run("x509 -trustout", ca));
        caFormat("CA after its dump", GOOD, root(CA).certificate() + openssl.run("x509 -text", ca));
        caFormat("CA commented out", BAD, root(CA).certificate() + ca.replaceAll("(?m)^", "#"));
        caFormat("empty CA file", BAD, "");
    }

    private void textFormat(String name, UnaryOperator<String> saved) {
        Specimen plain = common.getFirst();
        encodings.add(new Specimen(
                name,
                GOOD,
                saved.apply(plain.authorities()),
                saved.apply(plain.certificate()),
                saved.apply(plain.key())));
    }

    private void caFormat(String name, Verdict verdict, String text) {
        Specimen plain = common.getFirst();
        encodings.add(new Specimen(name, verdict, text, plain.certificate(), plain.key()));
    }
}
