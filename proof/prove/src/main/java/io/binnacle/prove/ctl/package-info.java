/**
 * Runs a scenario with the real etcdctl against two servers, expecting equal output.
 *
 * <p>Entry point: {@link io.binnacle.prove.ctl.CtlScenario}. Owning thread: the caller's, unless a class says
 * otherwise. Must not depend on the API.
 */
@NullMarked
package io.binnacle.prove.ctl;

import org.jspecify.annotations.NullMarked;
