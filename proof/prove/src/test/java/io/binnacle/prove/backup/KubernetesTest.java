package io.binnacle.prove.backup;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;

/** A test that needs the programs that {@code proof/interop/kubernetes/build} makes. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("kubernetes")
@Disabled("left to .ci/run --all kubernetes")
@interface KubernetesTest {}
