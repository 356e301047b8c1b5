package io.binnacle.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;

/**
 * A test, or a class of tests, that runs only with {@code BINNACLE_LONG=1}, as in {@code .ci/run}. It is disabled
 * rather than filtered out by its tag, so that the reports count it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@EnabledIfEnvironmentVariable(
        named = LongTest.SWITCH,
        matches = "1",
        disabledReason = "long, left to .ci/run or " + LongTest.SWITCH + "=1")
public @interface LongTest {
    /** The variable that turns on long tests and {@linkplain Seed#count(int, int) long counts}. */
    String SWITCH = "BINNACLE_LONG";
}
