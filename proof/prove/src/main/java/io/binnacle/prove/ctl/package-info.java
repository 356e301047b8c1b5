/**
 * A scenario of the real etcdctl against two servers, with equal outputs.
 *
 * <p>Entry point: {@link io.binnacle.prove.ctl.CtlScenario}. Owning thread: the caller's, unless a class says
 * otherwise. Must not know: the API.
 */
@NullMarked
package io.binnacle.prove.ctl;

import org.jspecify.annotations.NullMarked;
