# Where your registry has the image: docs/install.md#on-kubernetes
image: recto:latest

# Nodes of Recto: 1, 3 or 5. To go beyond one, first create tokens for the new ones (docs/install.md#on-kubernetes).
nodes: 1
disk:
  size: 100Gi
  class: ""                 # empty: the cluster's default
# Settings of all nodes, as in docs/reference/configuration.md
config: |
  [log]
  format = "json"
service:
  type: ClusterIP           # or LoadBalancer
  annotations: {}

# Workers process documents and store none. KEDA starts and stops them as documents wait.
workers:
  most: 0                   # 0: none
  waiting: 20               # documents that wait for each
  secret: recto-workers     # with token (recto token create --worker k8s) and key (recto keys create keda --role station)

# A local language model for all nodes: docs/llm.md#set-up-a-local-model
llm:
  enabled: false
  image: ghcr.io/ggml-org/llama.cpp:server-b9282
  hub: ""                   # empty: huggingface.co. An access token goes into the key token of the secret RELEASE-llm
  claim: ""                 # an existing volume claim, which may hold the model file already; empty: create one

resources:
  nodes: {requests: {cpu: "1", memory: 2Gi}, limits: {memory: 4Gi}}
  workers: {requests: {cpu: "1", memory: 1Gi}, limits: {memory: 3Gi}}
  llm: {requests: {cpu: "1", memory: 4Gi}, limits: {memory: 6Gi}}
