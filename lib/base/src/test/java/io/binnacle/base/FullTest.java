package io.binnacle.base;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;

/**
 * A test, or a class of tests, that runs only at night. It is too slow for a {@link LongTest}, or it runs one of our
 * proofs on real etcd, to show that the proof demands nothing extra.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("full")
@Disabled("left to .ci/run --all full")
public @interface FullTest {}
