# Turns the command line in the manifest of etcd into a table.
1i flag\tvalue\tnote
s/192[.]0[.]2[.]1/<ADVERTISE_IP>/g
s/the-node/<NODE_NAME>/g
s|/the-certificates|<CERT_DIR>|g
s|/the-data|<etcd.local.dataDir>|g
s/^ +- (--[a-z-]+)=(.*)/\1\t\2\talways/p
