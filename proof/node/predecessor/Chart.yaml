apiVersion: v2
name: predecessor
description: Real etcd under the names, labels, user and paths of Bitnami's chart 12, whose image cannot be had
version: 1.0.0
