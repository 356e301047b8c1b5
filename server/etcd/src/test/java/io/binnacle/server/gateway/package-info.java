@NullMarked
package io.binnacle.server.gateway;

import org.jspecify.annotations.NullMarked;
