package io.binnacle.cloud;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;

/** A test that needs a real object store, as {@code proof/interop/stores} installs them. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("stores")
@Disabled("left to .ci/run --all stores")
@interface StoresTest {}
