apiVersion: v2
name: recto
description: Extracts and checks data from business documents
type: application
version: 0.16.0
appVersion: 0.16.0
kubeVersion: ">=1.27.0-0"
