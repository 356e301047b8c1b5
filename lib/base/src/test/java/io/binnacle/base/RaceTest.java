package io.binnacle.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;

/** A class of tests that try the {@link Interleavings} of threads. They run only at night. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("race")
@Disabled("left to .ci/run --all race")
public @interface RaceTest {}
