package io.binnacle.sim;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A test without parameters or fixtures, run in this process so that it meets the mutated classes. */
record TestMethod(Path module, String type, String method) {

    /** Parses {@code MODULE CLASS#METHOD}. */
    static TestMethod parse(String text) {
        String[] words = text.split("[ #]", -1);
        if (words.length != 3) throw new IllegalArgumentException("not MODULE CLASS#METHOD: " + text);
        return new TestMethod(Path.of(words[0]), words[1], words[2]);
    }

    /** Runs the test, and returns its failure or null. */
    @Nullable
    Throwable failure() throws IOException {
        try {
            Class<?> found = Class.forName(type);
            Constructor<?> constructor = found.getDeclaredConstructor();
            Method test = found.getDeclaredMethod(method);
            constructor.setAccessible(true);
            test.setAccessible(true);
            test.invoke(constructor.newInstance());
            return null;
        } catch (InvocationTargetException failed) {
            return failed.getCause();
        } catch (ReflectiveOperationException missing) {
            throw new IOException("cannot run " + this, missing);
        }
    }
}
