package io.binnacle.etcd.log;

import org.slf4j.Marker;
import org.slf4j.helpers.BasicMarkerFactory;

/** etcd's log levels above error. Using them neither needs nor starts a logging backend. */
public final class Markers {

    /** Marks the last event before the process exits. */
    public static final Marker FATAL = new BasicMarkerFactory().getMarker("FATAL");

    /** Marks the last event before the process exits with code 2, in cases where etcd panics. */
    public static final Marker PANIC = new BasicMarkerFactory().getMarker("PANIC");

    private Markers() {}
}
