package io.binnacle.proxy.tcp;

import io.binnacle.client.dns.SrvRecord;

/**
 * A destination for proxied connections.
 *
 * @param priority the SRV priority; lower values are preferred
 * @param weight the SRV weight, its share among endpoints of equal priority; 0 for none
 */
record Endpoint(String host, int port, int priority, int weight) {

    static Endpoint of(SrvRecord record) {
        return new Endpoint(record.host(), record.port(), record.priority(), record.weight());
    }

    /** Host and port, with an IPv6 address in brackets. */
    String address() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
