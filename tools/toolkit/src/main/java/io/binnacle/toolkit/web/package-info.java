/**
 * The web server of the sidecar and the console, and the sidecar's client.
 */
@NullMarked
package io.binnacle.toolkit.web;

import org.jspecify.annotations.NullMarked;
