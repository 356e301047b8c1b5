/**
 * The process's own log: lines in etcd's two shapes, JSON and console, to standard output, standard error, files and
 * journald; rotation of a file; which lines are left out when there are too many.
 *
 * <p>Entry point is {@code Logs}, called by {@code boot} before anything else. Lines are made on the thread that logs
 * and written by one for each output ({@code Outlet}). It knows nothing of the member.
 */
@NullMarked
package io.binnacle.etcd.log;

import org.jspecify.annotations.NullMarked;
