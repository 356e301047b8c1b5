/**
 * HTTP: who may ask, the files of the pages, and the way from a request to a route.
 *
 * <p>Entry point: {@link io.binnacle.console.web.Site}. Each request has a virtual thread. This package must not know
 * what the routes do.
 */
@NullMarked
package io.binnacle.console.web;

import org.jspecify.annotations.NullMarked;
