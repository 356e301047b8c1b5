# Three members on one host, for development: `docker compose up --wait`. They have no TLS and no authentication, and
# serve the host's loopback on ports 2379, 12379 and 22379.
x-member: &member
  image: localhost/binnacle/etcd:3.7.5-binnacle.0.1.0-SNAPSHOT
  restart: unless-stopped
  stop_grace_period: 1m
  healthcheck:
    test: [CMD, etcdctl, endpoint, health]
    interval: 10s
    start_period: 1m
  environment:
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: m1=http://m1:2380,m2=http://m2:2380,m3=http://m3:2380

services:
  m1:
    <<: *member
    command: etcd --name m1 --initial-advertise-peer-urls http://m1:2380 --advertise-client-urls http://m1:2379
    ports: ["127.0.0.1:2379:2379"]
    volumes: ["m1:/var/lib/etcd"]
  m2:
    <<: *member
    command: etcd --name m2 --initial-advertise-peer-urls http://m2:2380 --advertise-client-urls http://m2:2379
    ports: ["127.0.0.1:12379:2379"]
    volumes: ["m2:/var/lib/etcd"]
  m3:
    <<: *member
    command: etcd --name m3 --initial-advertise-peer-urls http://m3:2380 --advertise-client-urls http://m3:2379
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["m3:/var/lib/etcd"]

volumes:
  m1:
  m2:
  m3:
