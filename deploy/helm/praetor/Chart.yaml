apiVersion: v2
name: praetor
description: Praetor servers with TLS, gossip encryption, ACLs and backups
type: application
# Helm requires a version. A release sets the real version and appVersion when it packages the chart.
version: 0.0.0
kubeVersion: ">=1.25.0-0"
