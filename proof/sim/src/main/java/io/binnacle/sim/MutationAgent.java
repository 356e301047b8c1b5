package io.binnacle.sim;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.instrument.ClassDefinition;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Java agent that puts mutated classes in place of the built ones. It uses only the JDK, so any process can load it.
 */
public final class MutationAgent implements ClassFileTransformer {

    private static @Nullable Instrumentation instrumentation;

    private final Path classes;

    private MutationAgent(Path classes) {
        this.classes = classes;
    }

    /** Called by the JVM. If a directory is given, its classes replace those of the class path as they are loaded. */
    public static void premain(@Nullable String directory, Instrumentation given) {
        instrumentation = given;
        if (directory != null) given.addTransformer(new MutationAgent(Path.of(directory)));
    }

    @Override
    public byte @Nullable [] transform(
            ClassLoader loader, String name, Class<?> redefined, ProtectionDomain domain, byte[] built) {
        Path file = classes.resolve(name + ".class");
        try {
            return Files.exists(file) ? Files.readAllBytes(file) : null;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Swaps the directory's classes into this process, or the built ones back. All other code stays compiled. */
    static void swap(Path classes, boolean mutated) throws IOException {
        List<ClassDefinition> definitions = new ArrayList<>();
        try (Stream<Path> files = Files.walk(classes)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String name = classes.relativize(file).toString();
                Class<?> type = Class.forName(name.replace(".class", "").replace('/', '.'));
                try (InputStream in =
                        mutated ? Files.newInputStream(file) : ClassLoader.getSystemResourceAsStream(name)) {
                    definitions.add(new ClassDefinition(type, in.readAllBytes()));
                }
            }
            Objects.requireNonNull(instrumentation, "started without the agent")
                    .redefineClasses(definitions.toArray(ClassDefinition[]::new));
        } catch (ClassNotFoundException | UnmodifiableClassException | UnsupportedOperationException failed) {
            throw new IOException("a mutation may change only method bodies, and add no lambda: " + classes, failed);
        }
    }
}
