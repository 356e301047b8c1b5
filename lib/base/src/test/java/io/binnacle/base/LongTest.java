package io.binnacle.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;

/**
 * A test, or a class of tests, that Maven always leaves out. {@code .ci/run} runs it when a change touches what
 * its class {@link Covers}. It is disabled rather than filtered out by its tag, so that the reports count it;
 * {@code bin/test} runs it all the same.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Disabled("left to .ci/run --all long")
public @interface LongTest {}
