apiVersion: v2
name: binnacle
description: An etcd-compatible cluster as a plain StatefulSet, whose members join, leave and replace themselves
version: 0.1.0-SNAPSHOT
appVersion: 3.7.5-binnacle.0.1.0-SNAPSHOT
