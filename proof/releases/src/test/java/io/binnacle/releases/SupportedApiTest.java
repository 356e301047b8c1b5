package io.binnacle.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A program that was built against the supported classes of the last release still compiles and links. */
@Tag("slow")
class SupportedApiTest {
    private static final String MEMBER = "io.binnacle.server.boot.EmbeddedMember";
    private static final List<String> MAIN_CLASSES = List.of(
            "io.binnacle.etcd.Etcd",
            "io.binnacle.etcdctl.Etcdctl",
            "io.binnacle.etcdutl.Etcdutl",
            "io.binnacle.etcdbrctl.Etcdbrctl",
            "io.binnacle.cli.Binnacle",
            "io.binnacle.console.Main");

    private static final String SAMPLE = """
        public class A implements Cloneable, Comparable<java.util.Map<A, A>> {
            public static final int MAX = 1;
            public java.util.List<String> names(int count) { return null; }
            public int compareTo(java.util.Map<A, A> other) { return 0; }
            void internal() {}
        }\
        """;

    @Test
    void everySignatureOfTheLastReleaseIsStillThere() throws IOException {
        List<String> classes = new ArrayList<>(List.of(MEMBER));
        classes.addAll(classesOf("server/embedded", "io.binnacle.embedded"));
        classes.addAll(classesOf("server/junit", "io.binnacle.junit"));
        String classPath = System.getProperty("java.class.path");
        List<String> today = new ArrayList<>(Signatures.of(classPath, classes));
        today.addAll(Signatures.ofMain(classPath, MAIN_CLASSES));

        Releases.assertKept("api.txt", today);
    }

    private static List<String> classesOf(String module, String name) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("../..", module, "target/classes", name.replace('.', '/')))) {
            return files.map(file -> name + "." + file.getFileName())
                    .filter(file -> file.endsWith(".class"))
                    .map(file -> file.replaceFirst("\\.class$", ""))
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        public class A   | class A                           | public class
        public class A   | public final class A              | public class
        Cloneable,       | ''                                | is a java.lang.Cloneable
        MAX = 1          | MAX = 2                           | MAX = 1
        names(           | renamed(                          | names(int)
        int count        | long count                        | names(int)
        List<String>     | List<Object>                      | names(int)
        public java.util | java.util                         | names(int)
        public java.util | public static java.util           | names(int)
        count)           | count) throws Exception           | names(int)
        void internal()  | A(int hidesTheDefaultConstructor) | public A()
        """)
    void aRemovedOrChangedMemberIsLost(String old, String changed, String fact, @TempDir Path temp) throws IOException {
        assertThat(lostBy(temp, SAMPLE.replace(old, changed))).anyMatch(line -> line.endsWith(fact));
    }

    @Test
    void additionsAndChangesThatNoCallerSeesLoseNothing(@TempDir Path temp) throws IOException {
        String changed = SAMPLE.replace("Cloneable,", "Runnable, Cloneable,")
                .replace("void internal()", "public void run()")
                .replace("public int", "public synchronized int");

        assertThat(lostBy(temp, changed)).isEmpty();
    }

    private static List<String> lostBy(Path temp, String changed) throws IOException {
        return lost(compiled(temp.resolve("old"), SAMPLE), compiled(temp.resolve("new"), changed));
    }

    private static List<String> lost(List<String> before, List<String> after) {
        return before.stream().filter(fact -> !after.contains(fact)).toList();
    }

    private static List<String> compiled(Path directory, String source) throws IOException {
        String file = Files.writeString(Files.createDirectory(directory).resolve("A.java"), source)
                .toString();
        String classPath = directory.toString();
        assertThat(ToolProvider.findFirst("javac").orElseThrow().run(System.out, System.err, "-cp", classPath, file))
                .isZero();
        return Signatures.of(classPath, List.of("A"));
    }
}
