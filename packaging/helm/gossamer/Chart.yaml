apiVersion: v2
name: gossamer
description: A peer-to-peer monitoring mesh, with a daemon on every node
type: application
version: 0.8.0
appVersion: "0.8.0"
kubeVersion: ">=1.25.0-0"
