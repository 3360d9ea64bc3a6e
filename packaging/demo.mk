# The demos. They listen only on loopback, and need no root.

DEMO_CLUSTER  ?= .cache/demo-cluster
DEMO_POSTGRES := $(CACHE)/postgres
SERVICES      ?=
WITH_SERVICES := $(filter-out 0,$(SERVICES))

.PHONY: demo
demo: build ## Start a node and process the sample documents
	@packaging/demo.sh $(BIN)

.PHONY: demo-cluster
demo-cluster: build $(if $(WITH_SERVICES),minio) ## Start three new nodes, and kill the leader during uploads (SERVICES=1 adds MinIO and Postgres)
	@$(GO) build -o $(CACHE)/bin/demo ./lab/demo
	@packaging/demo-stop.sh $(DEMO_CLUSTER)
ifeq ($(WITH_SERVICES),)
	@$(CACHE)/bin/demo -bin $(BIN) -dir $(DEMO_CLUSTER)
else
	@export LD_LIBRARY_PATH="$${LD_LIBRARY_PATH:+$$LD_LIBRARY_PATH:}$(DEMO_POSTGRES)/root/usr/lib/$$(uname -m)-linux-gnu"; \
	postgres=$$(packaging/demo-postgres.sh $(DEMO_POSTGRES)) && \
	$(CACHE)/bin/demo -bin $(BIN) -dir $(DEMO_CLUSTER) -minio $(CACHE)/bin/minio -postgres "$$postgres"
endif

.PHONY: demo-stop
demo-stop: ## Stop both demos (the nodes' data stays in .cache)
	@packaging/demo-stop.sh .cache/demo $(DEMO_CLUSTER)

# A stage of make test-all. The demo fails by itself if a document is missing. Here it must also leave a healthy
# cluster behind, which packaging/demo-stop.sh must end.
.PHONY: test-demo
test-demo: build
	@folder=$(TEST_LOGS)/demo-cluster; trap 'packaging/demo-stop.sh $$folder' EXIT; set -e; \
	for services in 0 1; do \
		$(MAKE) --no-print-directory -o build demo-cluster SERVICES=$$services DEMO_CLUSTER=$$folder; \
		$(BIN) nodes --wait --min-nodes 3 --data $$folder/node-2; \
		pids=$$(cat $$folder/*.pid); packaging/demo-stop.sh $$folder; \
		for pid in $$pids; do [ ! -e /proc/$$pid/exe ] || { echo "process $$pid of the demo still runs"; exit 1; }; done; \
	done
