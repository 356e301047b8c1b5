package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.base.Skip;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.embedded.EtcdCluster;
import io.binnacle.io.SystemDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots as the real tools pack them. Each script finds old.db and new.db, and fills the folder b. */
@Tag("slow")
@Covers(seconds = 25, paths = "tools/console/src/main/java/io/binnacle/console/source")
final class SnapshotTreeTest {
    private static final int NO_SUCH_PROGRAM = 127;

    @TempDir
    static Path saved;

    private static EtcdCluster cluster;
    private static Writer writer;
    private static long old;

    @TempDir
    Path folder;

    @BeforeAll
    static void saveTwoStatesAndLoseThem() {
        cluster = EtcdCluster.builder().start();
        writer = new Writer(cluster);
        old = writer.put("/a", "monday");
        Run.save(writer.endpoint(), saved.resolve("old.db"));
        writer.put("/a", "tuesday");
        writer.compact();
        Run.save(writer.endpoint(), saved.resolve("new.db"));
        for (int step = 0; step < 10; step++) writer.put("/other", "");
        writer.delete("/a");
        writer.compact();
    }

    @AfterAll
    static void stop() {
        writer.close();
        cluster.close();
    }

    private void shell(String script) throws IOException, InterruptedException {
        String start = "cp \"$0\"/*.db .; touch -t 202001010000 old.db; mkdir -p b; ";
        Process shell = new ProcessBuilder("bash", "-eo", "pipefail", "-c", start + script, saved.toString())
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(shell.getInputStream().readAllBytes(), UTF_8);
        if (shell.waitFor() == NO_SUCH_PROGRAM) throw Skip.absent(said);
        assertThat(shell.exitValue()).as(said).isZero();
    }

    /** The temporary files lie within the tree, and must not count as a part of it. */
    private Run run(String place, String... line) {
        Stream<String> flags = Stream.of(
                "--snapshot=" + folder.resolve(place), "--snapstore-temp-directory=" + folder.resolve("b/temp"));
        Run run = Run.of(Stream.concat(Stream.of(line), flags).toArray());
        assertThat(folder.resolve("b/temp")).isEmptyDirectory();
        assertThat(run.err()).doesNotContain("scratch");
        return run;
    }

    private Run putBack(String... flags) {
        Stream<String> line = Stream.of("put-back", "--endpoints=" + writer.endpoint(), "--etcd-key=/a", "--yes");
        return run("b", Stream.concat(line, Stream.of(flags)).toArray(String[]::new));
    }

    private void assertPutsBack(String value, String... flags) {
        putBack(flags).ok();
        assertThat(writer.read("/a", 0)).containsEntry("/a", value);
        writer.delete("/a");
    }

    @Test
    void aPathLeadsIntoAnArchiveAndOtherFilesAreCounted() throws Exception {
        shell("echo 1 >new.db.sha256; printf '\\0\\5\\26\\7' >._new.db; tar czf b/all.tgz ./*.db* ._new.db");
        Run all = run("b", "get", "/a");
        assertThat(all.ok()).isEqualTo("tuesday\n");
        assertThat(all.err())
                .contains("as in all.tgz/new.db", "no snapshots: 2")
                .doesNotContain("left out");
        assertThat(run("b/all.tgz/old.db", "get", "/a").ok()).isEqualTo("monday\n");
        assertThat(run("b/all.tgz/old", "get", "/a").failure()).contains("no usable snapshot");
    }

    @Test
    void aDamagedSnapshotWithAHigherRevisionStopsPutBackWhateverItsDate() throws Exception {
        String dates = "; touch -t 201901010000 b/new.db; touch -t 201906010000 b/{1,2,3}.db";
        shell("cp old.db b; { head -c -32 new.db; printf %032d 0; } >b/new.db" + dates);
        assertThat(putBack().refusal()).contains("new.db is left out: its checksum is wrong", "--at=" + old);
        shell("LC_ALL=C sed s/tuesday/tuesdax/ new.db >b/new.db" + dates);
        assertThat(putBack().refusal()).contains("new.db is left out: it is damaged (page", "--at=" + old);
        assertThat(writer.read("/a", 0)).isEmpty();
        assertPutsBack("monday", "--at=" + old);
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(
            strings = {
                "mkdir -p b/x/1/2; mv old.db b/x; mv new.db b/x/1/2/no-ending",
                "mkdir b/x c; mv *.db c; ln -s ../../c b/x/c; ln -s . c/loop; ln -s ../.. b/x/up; touch 0.db; mkfifo"
                        + " c/p",
                "d=$(printf %0200d 1); mkdir $d; mv *.db $d; tar --format=gnu -cf b/x $d",
                "d=$(printf '\\303\\274%0200d' 1); mkdir $d; mv *.db $d; tar --format=pax -czf b/x $d",
                "for f in old new; do head -c -32 $f.db >$f.s; truncate -s 9M $f.s; done; tar --format=gnu -Scf b/x"
                        + " *.s",
                "for f in old new; do head -c -32 $f.db >$f.s; truncate -s 9M $f.s; done; tar --format=pax -Sczf b/x"
                        + " *.s",
                "mv old.db s; tar cf b/x s; mv new.db s; tar rf b/x s",
                "ln new.db hard.db; ln -s new.db latest.db; tar cPf b/x $PWD/*.db",
                "ln -s new.db latest.db; zip -qy x.zip *.db; mv x.zip b/x",
                "mkdir -p b/x/.metadata; for f in *.db; do zip -q b/x/$f.zip $f; echo {} >b/x/.metadata/$f.zip; done",
                "zip -q0 - *.db | cat >b/x",
                "mv new.db $'\\374'.db; zip -q -fz x.zip *.db; mv x.zip b/x",
                "zip -q -Z bzip2 x.zip *.db; mv x.zip b/x",
                "gzip old.db; zstd -q new.db; zip -q in.zip *.zst; tar c *.gz in.zip | zstd --long >b/x",
                "tar c *.db | xz -9 >b/x",
                "tar cjf b/x *.db",
                "tar c *.db | pzstd -q >b/x",
                "tar c *.db | split -b 9000 --filter=gzip >b/x",
                "s=member/snap; mkdir -p $s; head -c -32 new.db >$s/db; head -c 9000 new.db >$s/db.damaged;"
                        + "echo raft >$s/0000000000000002-0000000000002711.snap; tar czf b/x member old.db"
            })
    void bothStatesAreFoundIn(String script) throws Exception {
        shell(script);
        Run newest = run("b/x", "get", "/a");
        assertThat(newest.ok()).isEqualTo("tuesday\n");
        assertThat(newest.err()).doesNotContain("left out");
        assertThat(run("b/x", "get", "/a", "--at=" + old).ok()).isEqualTo("monday\n");
        assertPutsBack("tuesday");
    }

    @LongTest
    @ParameterizedTest
    @CsvSource(delimiter = '!', textBlock = """
        xz <new.db >b/n; truncate -s -99 b/n                  ! n is left out: it is cut short
        xz --lzma2=dict=128MiB,mf=hc3 <new.db >b/n            ! n is left out: it cannot be unpacked
        printf '\\4\\42M\\30' >b/n                           ! n is left out: it is packed with lz4
        openssl enc -aes256 -pbkdf2 -k a <new.db >b/n         ! n is left out: it is encrypted with OpenSSL
        echo age-encryption.org/v1 >b/n                       ! n is left out: it is encrypted with age
        zip -qP a b/n.zip new.db                              ! n.zip/new.db is left out: its zip has a password
        zip -q b/n.zip new.db; truncate -s -99 b/n.zip        ! n.zip is left out: it is a zip that is damaged
        gzip <new.db >b/n; truncate -s -99 b/n                ! n is left out: it is cut short
        zstd <new.db >b/n; truncate -s -99 b/n                ! n is left out: it cannot be unpacked
        touch a; tar cf b/n a new.db; truncate -s 512 b/n     ! n is left out: it is cut short
        head -c 9000 new.db >b/n                              ! n is left out: it is damaged
        gzip </dev/null >b/n.db.gz                            ! n.db.gz is left out: it is empty
        touch b/etcd-snapshot-a-1700000000                    ! 1700000000 is left out: it is empty
        ln -s unmounted b/n                                   ! n is left out: no such file
        for n in {1..9}; do gzip -f new.db*; done; mv new* b  ! .gz is left out: it is packed over 8 times
        """)
    void anOlderStateIsNotPutBackUnaskedAfter(String script, String fault) throws Exception {
        shell("mv old.db b; touch -t 201901010000 b/{a,b,c,x,y,z}.db; " + script);
        assertThat(putBack().refusal()).contains(fault, "may be newer");
        assertThat(run("b", "get", "/a").err()).contains(fault);
    }

    @Test
    @LongTest
    void unpackingAsAdvisedEndsTheRefusal() throws Exception {
        shell("mv old.db b; xz --lzma2=dict=128MiB,mf=hc3 <new.db >b/n.db.xz");
        assertThat(putBack().refusal()).contains("xz -dk");
        shell("xz -dk b/n.db.xz");
        assertPutsBack("tuesday");
    }

    @Test
    @LongTest
    void anUnfinishedFileIsNamedAndStopsNothing() throws Exception {
        shell("mv old.db b; head -c 9000 new.db >b/new.db.part");
        assertThat(putBack("--dry-run").err()).contains("new.db.part is left out: its saving has not finished");
        assertPutsBack("monday");
    }

    @Test
    @LongTest
    void aDataDirectoryMeansItsMemberOrASnapshotBesideItButNothingSetAside() throws Exception {
        shell("mkdir -p b/{member,member.old}/snap; mv old.db b/member/snap/db; mv new.db b/member.old/snap/db");
        assertThat(run("b", "get", "/a").ok()).isEqualTo("monday\n");
        assertThat(run("b/member.old", "get", "/a").ok()).isEqualTo("tuesday\n");
        shell("mv new.db b/snapshot.db; rm b/member/snap/db");
        BoltFile.open(new SystemDisk(), folder.resolve("b/member/snap/db"), BoltOptions.defaults())
                .close();
        assertPutsBack("tuesday");
    }

    @Test
    @LongTest
    void ofTwoClustersInOneTreeTheOwnIsPutBackAndTheOtherIsNamed() throws Exception {
        shell("mv *.db b");
        try (EtcdCluster other = EtcdCluster.builder().start();
                Writer theirs = new Writer(other)) {
            for (int step = 0; step < 6; step++) theirs.put("/a", "theirs");
            Run.save(theirs.endpoint(), folder.resolve("b/theirs.db"));
        }
        assertThat(run("b", "get", "/a").err()).contains("theirs.db is shown, but shares no member with new.db");
        assertThat(putBack("--dry-run").err()).contains("theirs.db is of another cluster");
        assertPutsBack("tuesday");
    }

    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {"tar --format=pax -c new.db", "tar cz new.db", "zip -q - new.db", "zstd <new.db"})
    void aChangedByteOrACutGivesTheNewestStateOrNamesTheFile(String packing) throws Exception {
        shell("mv old.db b; " + packing + " >b/n.db");
        Path file = folder.resolve("b/n.db");
        byte[] whole = Files.readAllBytes(file);
        Random random = Seed.random();
        for (int round = 0; round < Seed.count(30, 500); round++) {
            int at = random.nextInt(Math.min(whole.length, 2_000));
            byte[] bytes = whole.clone();
            bytes[at] ^= (byte) random.nextInt(1, 256);
            Files.write(file, round % 5 == 0 ? Arrays.copyOf(whole, at) : bytes);
            Run got = run("b", "get", "/a");
            if (!got.ok().equals("tuesday\n"))
                assertThat(got.err()).as("byte " + at).containsPattern("n.db.* is left out");
        }
    }
}
