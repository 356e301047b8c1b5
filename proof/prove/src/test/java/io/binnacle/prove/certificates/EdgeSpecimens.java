package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.OpenSsl.P256;
import static io.binnacle.prove.certificates.Specimen.Verdict.BAD;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD_HERE;
import static io.binnacle.prove.certificates.Specimens.BOTH;
import static io.binnacle.prove.certificates.Specimens.CA;
import static io.binnacle.prove.certificates.Specimens.HOST;

import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.certificates.Specimen.Verdict;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** Chains at the edge of each rule, with etcd's verdict. Some are so malformed that no server would present them. */
final class EdgeSpecimens {
    private static final String POLICY = "|certificatePolicies=";
    private static final String REQUIRED = "|policyConstraints=requireExplicitPolicy:";

    final List<Specimen> all = new ArrayList<>();

    private final Specimens usual;
    private final OpenSsl openssl;
    private final Issued root;

    EdgeSpecimens(Specimens usual) {
        this.usual = usual;
        this.openssl = usual.openssl;
        this.root = usual.root;
        extensions();
        signatures();
        nameConstraints();
        policies();
        searches();
    }

    /** A chain under the usual root. The extensions are given from the top down, and end with the leaf's. */
    private void chain(Verdict verdict, String... extensions) {
        List<Issued> links = new ArrayList<>();
        for (String each : extensions) links.addFirst(usual.under(links.isEmpty() ? root : links.getFirst(), each));
        all.add(Specimens.of(String.join(" over ", extensions), verdict, root, links.toArray(Issued[]::new)));
    }

    private void extensions() {
        chain(GOOD, CA + "|keyUsage=DER:030100", BOTH);
        chain(BAD, CA + "|keyUsage=DER:0500", BOTH);
        chain(BAD, CA + "|extendedKeyUsage=DER:0500", BOTH);
        chain(BAD, "basicConstraints=DER:0500", BOTH);
        chain(BAD, CA + "|extendedKeyUsage=emailProtection", CA, BOTH);
        chain(GOOD, CA + ",pathlen:1", CA + ",pathlen:5", BOTH);
        chain(BAD, CA + ",pathlen:1", CA + ",pathlen:5", CA, BOTH);
        chain(BAD, CA + "|subjectAltName=critical,otherName:1.2.3.4;UTF8:a", BOTH);
        chain(BAD, CA + "|subjectAltName=DER:30058203e284aa", BOTH); // the Kelvin sign, whose lower case is k
        chain(BAD, CA + "|subjectAltName=DER:300587037f0000", BOTH); // an address of three bytes
        Issued early = usual.under(root, P256, CA, "-startdate 20990101000000Z -enddate 21000101000000Z");
        all.add(Specimens.of("intermediate that is not valid yet", BAD, root, usual.under(early), early));
    }

    private void signatures() {
        signedWith(BAD, Specimens.rsa(1024) + " -pkeyopt rsa_keygen_pubexp:4294967297", "");
        signedWith(GOOD, Specimens.rsa(1024) + " -pkeyopt rsa_keygen_pubexp:3", "");
        signedWith(BAD, Specimens.rsa(768), "");
        signedWith(GOOD_HERE, P256, "-md sha224");
        String key = openssl.run("dsaparam -genkey -noout 1024", "");
        Issued dsa = openssl.issue(usual.name(), key, root, CA, "");
        all.add(Specimens.of("signed with DSA", BAD, root, usual.under(dsa), dsa));
    }

    private void signedWith(Verdict verdict, String algorithm, String options) {
        Issued issuer = usual.under(root, algorithm, CA, "");
        Issued leaf = usual.under(issuer, P256, BOTH, options);
        all.add(Specimens.of("signed with " + algorithm + " " + options, verdict, root, leaf, issuer));
    }

    private void constrained(Verdict verdict, String constraints, String name) {
        chain(verdict, CA + "|nameConstraints=" + constraints, HOST + "," + name);
    }

    private void nameConstraints() {
        constrained(BAD, "excluded;DNS:in.invalid", "DNS:a.in.invalid.");
        constrained(BAD, "excluded;DNS:in.invalid.", "DNS:a.in.invalid");
        constrained(BAD, "permitted;DNS:in.invalid", "DNS:a..in.invalid");
        constrained(BAD, "DER:300ba109300787057f000000ff", "DNS:a.invalid"); // excludes a network of five bytes
        constrained(GOOD, "permitted;email:a@in.invalid", "email:a@IN.invalid");
        constrained(BAD, "permitted;email:a@in.invalid", "email:A@in.invalid");
        constrained(BAD, "permitted;email:in.invalid", "email:in.invalid");
        constrained(GOOD, "permitted;URI:.in.invalid", "URI:spiffe://u@a_b.in.invalid:1/c");
        constrained(BAD, "permitted;URI:in.invalid", "URI:spiffe://in.invalid@out.invalid/c");
        constrained(BAD, "excluded;URI:in.invalid", "URI:spiffe://in.invalid./c");
        constrained(BAD, "excluded;URI:in.invalid", "URI:spiffe://127.0.0.1/c");
        constrained(GOOD_HERE, "permitted;DNS:in.invalid", "URI:urn:etcd");
        constrained(GOOD, "permitted;RID:1.2.3.4", "DNS:a.invalid");
        constrained(BAD, "critical,permitted;RID:1.2.3.4", "DNS:a.invalid");
        String inside = CA + "|nameConstraints=permitted;DNS:in.invalid";
        chain(BAD, inside, CA + "|subjectAltName=DNS:out.invalid", BOTH);
        chain(BAD, inside, CA + "|nameConstraints=permitted;DNS:invalid", HOST + ",DNS:out.invalid");
        chain(GOOD, inside + "|subjectAltName=DNS:out.invalid", BOTH);
    }

    private void policies() {
        String strict = CA + POLICY + "1.2.3.4" + REQUIRED + "0";
        String mapping = CA + POLICY + "1.2.3.4|policyMappings=1.2.3.4:1.2.3.5";
        chain(BAD, strict, BOTH + POLICY + "1.2.3.5");
        chain(GOOD, strict, BOTH + POLICY + "2.5.29.32.0");
        chain(BAD, strict + "|inhibitAnyPolicy=0", BOTH + POLICY + "2.5.29.32.0");
        chain(GOOD, strict, mapping, BOTH + POLICY + "1.2.3.5");
        chain(BAD, strict, mapping, BOTH + POLICY + "1.2.3.4");
        chain(BAD, strict + ",inhibitPolicyMapping:0", mapping, BOTH + POLICY + "1.2.3.5");
        chain(GOOD, CA + REQUIRED + "2", BOTH);
        chain(BAD, CA + REQUIRED + "2", CA, BOTH);
        chain(BAD, BOTH + REQUIRED + "0");
        chain(GOOD, strict, CA + POLICY + "1.2.3.4|keyUsage=DER:030100", BOTH + POLICY + "1.2.3.4");
    }

    private void searches() {
        String name = usual.name();
        Issued crossed = openssl.issue(name, openssl.key(P256), root, CA, "");
        List<Issued> chain = new ArrayList<>(List.of(usual.under(crossed)));
        for (int count = 0; count < 5; count++) chain.add(openssl.issue(name, crossed.key(), null, CA, ""));
        all.add(Specimens.of("renewals that sign each other", BAD, root, chain.toArray(Issued[]::new)));
        chain.add(crossed);
        all.add(Specimens.of("renewals before the one that counts", GOOD, root, chain.toArray(Issued[]::new)));

        name = usual.name();
        Issued last = openssl.issue(name, openssl.key(P256), null, CA, "");
        String many = namesakes(openssl.issue(name, openssl.key(P256), null, CA, "")) + last.certificate();
        all.add(Specimens.of("the last of 101 CAs of one name", GOOD, new Issued(many, ""), usual.under(last)));
        Issued unnamed = usual.under(last, BOTH + "|authorityKeyIdentifier=none");
        all.add(Specimens.of("the same without a key identifier", BAD, new Issued(many, ""), unnamed));
    }

    /** A hundred CAs that differ in the last byte of their own signature, which nobody checks. */
    private static String namesakes(Issued authority) {
        byte[] der = Base64.getMimeDecoder().decode(authority.certificate().replaceAll("-----.*", ""));
        StringBuilder pem = new StringBuilder();
        for (int count = 0; count < 100; count++) {
            der[der.length - 1] = (byte) count;
            pem.append("-----BEGIN CERTIFICATE-----\n")
                    .append(Base64.getMimeEncoder().encodeToString(der))
                    .append("\n-----END CERTIFICATE-----\n");
        }
        return pem.toString();
    }
}
