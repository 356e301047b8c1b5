/**
 * The {@code etcd} program: {@code main}, startup and shutdown. Gives one member its threads and listeners, and
 * makes no other decisions.
 *
 * <p>The entry point is {@code Etcd}. This is the only package that depends on all the others.
 */
@NullMarked
package io.binnacle.etcd;

import org.jspecify.annotations.NullMarked;
