package io.binnacle.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field of type {@code EtcdCluster} that receives the cluster of {@link WithEtcd} or
 * {@link EtcdClusterExtension}. A static field is set before the {@code @BeforeAll} methods run, any other before the
 * {@code @BeforeEach} methods.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface InjectEtcd {}
