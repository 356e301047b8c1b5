/**
 * Flags, configuration and {@code main}, plus the process's health, metrics and logs. Wires up one member's agents and
 * makes no other decisions.
 *
 * <p>The entry point is {@code Etcd}. This is the only package that depends on all the others.
 */
@NullMarked
package io.binnacle.etcd;

import org.jspecify.annotations.NullMarked;
