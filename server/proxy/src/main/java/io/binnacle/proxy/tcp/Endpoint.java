package io.binnacle.proxy.tcp;

import io.binnacle.client.dns.SrvRecord;

/**
 * Where connections may go.
 *
 * @param priority as DNS gives it: lower ones are used first
 * @param weight as DNS gives it: the share among those of one priority; 0 for none
 */
record Endpoint(String host, int port, int priority, int weight) {

    /** One that DNS names. */
    static Endpoint of(SrvRecord record) {
        return new Endpoint(record.host(), record.port(), record.priority(), record.weight());
    }

    /** Host and port, an IPv6 address in brackets. */
    String address() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
