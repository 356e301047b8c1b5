package io.binnacle.archive.journal;

import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.HashedOutput;
import io.binnacle.archive.format.Sha256;
import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import io.binnacle.objects.ObjectStore;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.StreamCorruptedException;
import java.io.UTFDataFormatException;
import java.nio.file.NoSuchFileException;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The content of a record or a checkpoint. A record follows the one before it; a checkpoint follows the record of its
 * own number.
 *
 * @param facts a record's new facts, or all that are in force at a checkpoint
 * @param link the hash of the record it follows; null if there is none or it was unreadable
 * @param echo the facts of that record again, so that losing it loses nothing
 */
record JournalPage(List<Fact> facts, @Nullable Sha256 link, List<Fact> echo) {

    /** A page as read, with the hash that ends it. */
    record Hashed(JournalPage page, Sha256 hash) {}

    private static final String MAGIC = "binnacle journal 1";

    Sha256 write(String name, OutputStream target) throws IOException {
        HashedOutput hashed = new HashedOutput(target);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(hashed));
        out.writeUTF(MAGIC);
        out.writeUTF(name);
        writeFacts(facts, out);
        FactCodec.writeHash(link, out);
        writeFacts(echo, out);
        out.flush();
        Sha256 hash = hashed.finish();
        target.write(hash.encoded().toByteArray());
        return hash;
    }

    private static void writeFacts(List<Fact> facts, DataOutputStream out) throws IOException {
        out.writeInt(facts.size());
        for (Fact fact : facts) FactCodec.write(fact, out);
    }

    static Hashed read(ObjectStore store, String name) throws IOException {
        try (InputStream stored = new BufferedInputStream(store.read(name, 0))) {
            return read(stored, name);
        } catch (NoSuchFileException absent) {
            throw new DamagedObject(name, absent);
        }
    }

    private static Hashed read(InputStream stored, String name) throws IOException {
        MessageDigest digest = Digests.sha256();
        DataInputStream in = new DataInputStream(new DigestInputStream(stored, digest));
        JournalPage page;
        try {
            if (!in.readUTF().equals(MAGIC) || !in.readUTF().equals(name)) {
                throw new DamagedObject(name, "its header does not match its name", null);
            }
            page = new JournalPage(readFacts(in), FactCodec.readHash(in), readFacts(in));
        } catch (EOFException | UTFDataFormatException | StreamCorruptedException malformed) {
            // A broken transfer may be an EOFException too, but it never reaches the end of the object.
            stored.transferTo(OutputStream.nullOutputStream());
            throw new DamagedObject(name, "it is malformed or cut short", malformed);
        }
        byte[] hash = digest.digest();
        if (!Arrays.equals(hash, stored.readNBytes(Sha256.BYTES + 1))) {
            throw new DamagedObject(name, "its content does not match its SHA-256", null);
        }
        return new Hashed(page, Sha256.decode(Bytes.of(hash)));
    }

    private static List<Fact> readFacts(DataInputStream in) throws IOException {
        List<Fact> facts = new ArrayList<>();
        for (int left = in.readInt(); left > 0; left--) facts.add(FactCodec.read(in));
        return facts;
    }
}
