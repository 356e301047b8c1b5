/** A Spring Boot application that keeps its settings in etcd. */
@NullMarked
package sample;

import org.jspecify.annotations.NullMarked;
