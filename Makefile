# `make help` lists the targets.
SHELL      := /bin/bash
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

CACHE   := $(CURDIR)/.cache
BIN     := bin/recto
GO      ?= go
VERSION := $(file <cmd/recto/VERSION)
COMMIT  := $(shell git describe --always --dirty --abbrev=8 --exclude '*' 2>/dev/null)
BUNDLE_KEY ?=
LDFLAGS := -s -w -X main.version=$(VERSION) -X main.commit=$(COMMIT) -X main.built=$(shell git log -1 --format=%cI 2>/dev/null) $(if $(BUNDLE_KEY),-X main.maker=$(shell tail -n 1 $(BUNDLE_KEY).pub))
GOFLAGS_BUILD := -ldflags '$(LDFLAGS)'
# apt-get needs root; other users run it with sudo.
SUDO    := $(shell [ "$$(id -u)" = 0 ] || echo sudo)
export CGO_ENABLED := 1
# The build, the tests and the linters share compiled packages only if all of them use the same flags.
export GOFLAGS := $(filter-out -trimpath,$(shell $(GO) env GOFLAGS)) -trimpath

include embedded/onnx/runtime.mk
include embedded/compiled.mk
include node/store/blob/minio.mk
include node/connect/bucket/azurite.mk
include node/export/ubl/rules.mk
include node/connect/oidc/provider.mk
include node/connect/oidc/keycloak.mk
include node/e2e/axe.mk
include lab/papers/papers.mk
include lab/llm/llm.mk
include packaging/release.mk

# debian PACKAGE... : install the Debian packages that are missing.
define debian
	@missing=""; for p in $(1); do dpkg-query -W -f='$${Status}' $$p 2>/dev/null | grep -q 'ok installed' || missing="$$missing $$p"; done; \
	if [ -n "$$missing" ]; then echo "installing$$missing"; $(SUDO) apt-get update -qq && \
	DEBIAN_FRONTEND=noninteractive $(SUDO) apt-get install -y -qq --no-install-recommends $$missing >/dev/null; fi
endef

.PHONY: train help
help: ## List the targets
	@awk -F':.*## ' '/^[a-z-]+:.*## /{printf "  make %-12s %s\n", $$1, $$2}' Makefile lab/papers/papers.mk lab/llm/llm.mk

.PHONY: compiler
compiler: build-deps
.PHONY: build-deps test-deps bench-deps
build-deps:
	$(call debian,gcc libc6-dev ca-certificates)
test-deps: build-deps
	$(call debian,chromium chromium-headless-shell poppler-utils qpdf postgresql-15 pgbouncer python3-openpyxl rsyslog rsyslog-gnutls curl swaks libnet-ssleay-perl lftp openssh-client rclone dovecot-imapd exim4-daemon-light samba smbclient sane-utils sane-airscan slapd)
bench-deps: test-deps
	$(call debian,tesseract-ocr tesseract-ocr-eng tesseract-ocr-deu)

.PHONY: build
build: build-deps $(WASM_COMPILED) ## Build bin/recto: one binary with engines, models and UI inside
	$(GO) build $(GOFLAGS_BUILD) -o $(BIN) ./cmd/recto
	@ls -lh $(BIN) | awk '{print $$9": "$$5}'

.PHONY: demo
demo: build ## Start a node, process the sample documents, print their fields and leave the web interface running
	@packaging/demo.sh $(BIN)

.PHONY: demo-stop
demo-stop: ## Stop the demo node (its data stays in .cache/demo)
	@if [ -f .cache/demo/pid ]; then kill "$$(cat .cache/demo/pid)" 2>/dev/null || true; rm -f .cache/demo/pid; echo stopped; fi

.PHONY: test test-unit test-system test-race test-chaos vet
test: test-deps lint-deps minio azurite signon axe build ## Run the linters and all tests, in stages (installs what they need)
	@packaging/stages.sh $(CACHE)/test vet test-unit,lint,apidiff test-race,test-chaos test-system

vet: ## go vet; the test targets do not repeat it
	$(GO) vet ./... && $(GO) vet -tags chaos ./node/e2e

# System tests start nodes, clusters or a browser. In each stage the packages that take longest are named first.
GO_TEST      = RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -vet=off -timeout 30m
LIST_IMPORTS = $(GO) list -f '{{.ImportPath}} {{.TestImports}} {{.XTestImports}}' ./... | sed 's|^[^/]*/[^/]*/[^/]*|.|'
IS_SYSTEM   := /nodetest(/browser)?[] ]|/brokertest[] ]|^\./(cluster|lab/chaos)[ ]
test-unit: test-deps minio azurite signon build ## Stage of make test: unit tests, and tests against single servers
	@$(GO_TEST) -p 4 -parallel 4 ./node/store/blob/copies $$($(LIST_IMPORTS) | grep -vE '$(IS_SYSTEM)' | cut -d' ' -f1)

test-race: ## Stage of make test: the short tests under the race detector
	@$(GO_TEST) -race -short -p 3 $(RACE)

# These tests add network devices, which makes Chromium drop requests. They must not run beside a browser.
test-chaos: test-deps minio azurite signon build ## Stage of make test: clusters under injected faults
	@$(GO_TEST) -parallel 4 ./lab/chaos

test-system: test-deps minio azurite signon axe build ## Stage of make test: whole nodes, clusters and the browser
	@$(GO_TEST) -p 3 -parallel 4 ./node/e2e ./ui ./node/store/queue $$($(LIST_IMPORTS) | grep -E '$(IS_SYSTEM)' | cut -d' ' -f1 | grep -vx ./lab/chaos)

# The packages whose tests need no root, download, browser or server, and take a few seconds at most.
RACE := ./embedded/durable ./node/auth ./node/auth/local ./node/auth/passkey ./node/compliance/... ./node/doc/... ./node/doctypes ./node/export/datev ./node/export/ubl \
	./node/connect ./node/connect/dial ./node/connect/oidc ./node/connect/webhook ./node/health ./node/intake ./node/members/... ./node/review/... ./node/sys/... \
	$(addprefix ./node/llm/,budget egress redact) $(addprefix ./node/store/,backup restore search/... setting wipe) \
	$(addprefix ./node/extract/,check fields finding flow forms items kind layout lesson locale page party site/... sums taxes ticks types value)
# These link the engines and most libraries, which would double what is compiled for the race detector.
SHORT := $(RACE) ./node ./node/auth/secrets ./node/config
.PHONY: test-short
test-short: ## Unit tests and the repository's rules, without root, downloads or a browser
	$(GO) test $(TEST_LDFLAGS) -vet=off -short $(SHORT)
	$(GO) test $(TEST_LDFLAGS) -vet=off -short -run 'TestImports|TestLibraries|TestPackages|TestFiles|TestForbidden|TestOnly|TestConnectionsStandAlone' ./node/e2e

SEEDS ?= 30
.PHONY: safeguards
safeguards: build ## SEEDS=30 random request sequences against approvals, access scopes and legal holds
	RECTO_SEEDS=$(SEEDS) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 60m -run HoldUnderRandomActions -v ./node/e2e

.PHONY: race
race: test-deps minio azurite signon axe build ## The tests under the race detector
	RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -race -p 1 -timeout 60m ./...

FUZZTIME ?= 30s
FUZZ     ?= Fuzz
.PHONY: fuzz
fuzz: build-deps ## Run each fuzz target for FUZZTIME=30s (FUZZ=regexp selects targets); failing inputs are saved in the package's testdata/fuzz
	@failed=""; for found in $$(git grep --untracked -oE '^func Fuzz\w*' -- '*_test.go' | sed 's/:func /:/' | grep -E ':.*($(FUZZ))'); do \
		package=./$$(dirname $${found%:*}); target=$${found#*:}; echo "== $$package $$target"; \
		$(GO) test $(TEST_LDFLAGS) -run '^$$' -fuzz "^$$target\$$" -fuzztime $(FUZZTIME) -fuzzminimizetime 2s $$package || failed="$$failed $$package:$$target"; \
	done; [ -z "$$failed" ] || { echo "failed:$$failed"; exit 1; }

.PHONY: robust
robust: test-deps build ## Upload every malformed file of the development data to a node
	RECTO_ROBUST=full RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test -count=1 -timeout 60m -run 'Hostile|Robust' -v ./node/e2e ./node/extract/decode

.PHONY: many
many: build ## Process 500 documents that need an external LLM on three nodes with one spending limit
	RECTO_MANY=500 RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 30m -run ManyDocumentsKeepOneCap -v ./node/e2e

# Builds a separate binary that sleeps five seconds for each document, so that one machine can simulate many.
WORKERS ?= 10m
.PHONY: workers
workers: test-deps build ## Test three nodes under load for WORKERS=10m while ten remote workers join, leave and are killed
	$(GO) build -tags chaos $(GOFLAGS_BUILD) -o $(CACHE)/recto-slow ./cmd/recto
	RECTO_CHAOS_DELAY=5s RECTO_TEST_WORKERS=$(WORKERS) RECTO_BIN=$(CACHE)/recto-slow $(GO) test -tags chaos $(TEST_LDFLAGS) -count=1 -timeout 60m -run TestWorkers_ -v ./node/e2e

TRACES ?= 1000
.PHONY: traces
traces: test-deps build ## Process TRACES=1000 documents while nodes are killed; check that each has one complete trace and that tracing costs at most 5 %
	RECTO_TRACES=$(TRACES) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 60m -run TestTraces_ -v ./node/connect/all

CLERK ?= 50
.PHONY: clerk
clerk: test-deps build ## Review CLERK=50 documents in a browser while the node is killed 10 times and the network is interrupted 20 times
	RECTO_CLERK=$(CLERK) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 30m -run 'TestClerk_' -v ./node/e2e

# The most common tasks of reviewers and admins, in each language, colour scheme and screen width. make test runs three of the combinations.
TASKS := Review_(Tasks|TwoClicks|TheLineBreaks|NothingTyped|ReloadInMid|SignedOut|TwoPeople|RowsLikeThis|DeleteAddPaste|UndoKeeps|CutAsProposed)|Admin_(NewType|PutAType|StopThe|WhoChanged)
.PHONY: tasks
tasks: test-deps build ## Test common reviewer and admin tasks in a browser: every language, light and dark, 1440 and 390 pixels (half an hour)
	RECTO_KINDS=all $(GO_TEST) -count=1 -run TestFirstPaper ./node/e2e
	$(GO) test -c -o $(CACHE)/ui.test ./ui
	@cd ui && failed=0; for language in en de fr; do for scheme in light dark; do for width in 1440 390; do \
		RECTO_WAY="$$language $$scheme $$width" $(CACHE)/ui.test -test.run '$(TASKS)' -test.v > $(CACHE)/tasks.log 2>&1 || failed=1; \
		echo "$$language $$scheme $$width: $$(grep -c '^--- PASS' $(CACHE)/tasks.log) pass"; grep -A3 -E '^--- FAIL|^panic' $(CACHE)/tasks.log; \
	done; done; done; exit $$failed

.PHONY: mixed
mixed: test-deps build ## Upload the documents in PAPERS=FOLDER and review them in a browser; RECTO_SCREENSHOTS=FOLDER saves screenshots
	RECTO_PAPERS=$(abspath $(PAPERS)) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 60m -run MixedPapers -v ./node/e2e

.PHONY: connections
connections: test-deps minio build ## Break connections to real servers in various ways; check that each failure is reported within ten seconds
	RECTO_CONNECTIONS=all RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 30m -run BrokenConnections -v ./node/e2e

# Debian's package is unpacked and not installed, because installing it would start a service.
PROMETHEUS = $(CACHE)/prometheus/usr/bin
$(PROMETHEUS)/promtool:
	mkdir -p $(CACHE)/prometheus && cd $(CACHE)/prometheus && rm -f *.deb && \
		{ apt-get download -qq prometheus || { $(SUDO) apt-get update -qq && apt-get download -qq prometheus; }; } && dpkg -x prometheus_*.deb .

.PHONY: alert-rules health
alert-rules: $(PROMETHEUS)/promtool ## Test the Prometheus alert rules with promtool
	$(PROMETHEUS)/promtool test rules packaging/monitoring/alerts_test.yml

health: alert-rules build ## Induce ten failures on three nodes; check that the page, the commands and a Prometheus alert report each within a minute
	RECTO_PROMETHEUS=$(abspath $(PROMETHEUS))/prometheus RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 30m -run TestHealth_TenFailures -v ./node/e2e

.PHONY: keycloak
keycloak: test-deps build $(KEYCLOAK)/ready ## Test single sign-on against a real Keycloak (Java; downloads 180 MB once)
	RECTO_KEYCLOAK=$(KEYCLOAK) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 15m -run Keycloak -v ./node/e2e

DELIVERIES ?= 1000
.PHONY: deliveries
deliveries: test-deps build ## Send DELIVERIES=1000 files by mail, SFTP, FTP and HTTPS during node and network failures; check that acknowledged files are stored
	RECTO_DELIVERIES=$(DELIVERIES) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 90m -run KillsAndCuts -v ./node/connect/all

DOCUMENTS ?= 100000
.PHONY: postgres-faults
postgres-faults: test-deps build ## Replicate to Postgres during network failures while both sides are killed (DOCUMENTS=100000: 1,000 interruptions, 20 kills of each)
	RECTO_POSTGRES_FAULTS=$(DOCUMENTS) RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -count=1 -timeout 60m -run '^(TestKills|TestFaults)' -v ./node/connect/postgres ./node/connect/all

# Fault injection builds a separate binary, in which the clock can jump and extraction can be delayed.
CHAOS_SEEDS ?= 1000
CHAOS_LANES ?= 3
CHAOS_ARGS  ?=
CHAOS_OUT   ?= $(CACHE)/chaos
.PHONY: chaos
chaos: test-deps build ## Inject seeded faults into clusters of real processes (root; CHAOS_SEEDS=1000; CHAOS_ARGS=-changes adds membership changes)
	@$(GO) build -o $(CACHE)/chaos-run ./lab/chaos/cmd/chaos
	$(CACHE)/chaos-run -seeds $(CHAOS_SEEDS) -parallel $(CHAOS_LANES) -out $(CHAOS_OUT) $(CHAOS_ARGS)

.PHONY: chaos-plain
chaos-plain: ## Run the same seeds against plain JetStream, to check that data loss is detected
	@$(GO) build -o $(CACHE)/chaos-run ./lab/chaos/cmd/chaos
	$(CACHE)/chaos-run -system jetstream -seeds $(CHAOS_SEEDS) -parallel $(CHAOS_LANES) -out $(CHAOS_OUT)

.PHONY: chaos-scenarios
chaos-scenarios: build ## Test cluster growth, rolling upgrade, failover and load distribution on real processes (root)
	@$(GO) build -o $(CACHE)/chaos-run ./lab/chaos/cmd/chaos
	for s in growth rolling failover spread; do $(CACHE)/chaos-run -scenario $$s -out $(CHAOS_OUT) || exit 1; done

SAFE_SEEDS ?= 10
SAFE_FIRST ?= 1
SAFE_BOXES ?= 3
SAFE_MB ?= 64
.PHONY: safe
safe: build ## Grow a cluster under load from one node with SAFE_MB=64 of data, kill that node at SAFE_SEEDS=10 moments, remove it and verify a backup (SAFE_BOXES=3 or 2 nodes; SAFE_FIRST=4 resumes at that seed)
	@$(GO) build -o $(CACHE)/chaos-run ./lab/chaos/cmd/chaos
	@mkdir -p $(CHAOS_OUT) && $(CACHE)/chaos-run -scenario safe -bin $(BIN) -members $(SAFE_BOXES) -mb $(SAFE_MB) -first $(SAFE_FIRST) -seeds $(SAFE_SEEDS) -out $(CHAOS_OUT)

.PHONY: eval
eval: build ## Accuracy on the development data, as in docs/benchmarks.md
	@packaging/eval.sh $(BIN)

OUT ?= $(CACHE)/answers
.PHONY: answers
answers: build ## Write the extraction result of every development document to OUT, to compare two builds
	@packaging/answers.sh $(BIN) $(OUT)

RULES ?=
.PHONY: rules
rules: build papers ## List the functions, branches, conditions, weights and word lists of the extraction rules that no development document needs (RULES='-only ^party/')
	$(GO) run ./lab/rules $(RULES)

.PHONY: weights
weights: build papers ## Fit the weights of the extraction rules and report the effect of each (RULES=-write saves the fitted weights)
	$(GO) run ./lab/rules -fit $(RULES)

.PHONY: licences
licences: ## Collect the licence texts that are distributed with the program (after go.mod has changed)
	$(GO) run ./cmd/recto/licences/collect > $(CACHE)/texts.zst
	mv $(CACHE)/texts.zst cmd/recto/licences/texts.zst

train: build ## Train the built-in field models (needs the labelled data in RECTO_DATA)
	packaging/train.sh bin/recto

RAPIDOCR_VERSION := 3.10.0
RAPIDOCR         := $(CACHE)/rapidocr/$(RAPIDOCR_VERSION)
$(RAPIDOCR)/ready:
	$(call debian,python3-venv)
	python3 -m venv $(@D) && $(@D)/bin/pip install -q rapidocr==$(RAPIDOCR_VERSION) onnxruntime==1.32.0
	@touch $@

.PHONY: bench bench-pdf bench-review
bench: bench-deps build $(RAPIDOCR)/ready ## Compare speed with other tools, as in docs/benchmarks.md
	RECTO_RAPIDOCR=$(RAPIDOCR)/bin/python RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test -tags bench -count=1 -timeout 60m -run 'TestP[0-9]' -v ./node/e2e
	$(GO) test -count=1 -timeout 30m -run '^$$' -bench 'Receipts|Invoices' -benchtime 1x ./node/extract/ocr

bench-pdf: build ## Compare only the CPU time for born-digital invoices with pdftotext's
	$(call debian,poppler-utils)
	RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test $(TEST_LDFLAGS) -vet=off -tags bench -count=1 -run 'TestP0' -v ./node/e2e

bench-review: test-deps build ## Measure only the time to display the next document in review, over 200 documents (needs an idle machine)
	RECTO_BIN=$(CURDIR)/$(BIN) $(GO) test -tags bench -count=1 -timeout 60m -run 'TestP7' -v ./node/e2e

GROWTH ?= 1000000
.PHONY: growth
growth: build ## Compare a three-year-old installation with a new one (GROWTH=1000000 documents, of which the last FILES have files; 30 GB below /var/tmp/growth)
	$(GO) run ./lab/growth -documents $(GROWTH) $(if $(FILES),-files $(FILES))

# Only code added since these commits is linted; see packaging/lint.sh.
LINT_SINCE   := 6101a9e0121ac9030035031f8c16badab316b448
LINT_SCRIPTS_SINCE := 8239bf1f
LINT_VERSION := v2.15.0
LINT_BIN     := $(CACHE)/golangci-lint/$(LINT_VERSION)/golangci-lint
.PHONY: lint
lint: lint-deps $(LINT_BIN) ## golangci-lint on new Go code; ESLint, ruff, mypy and shellcheck on new scripts
	@packaging/lint.sh $(LINT_BIN) $(LINT_SINCE)
	@packaging/lint-scripts.sh $(CACHE)/lint $(LINT_SCRIPTS_SINCE)

.PHONY: lint-deps
lint-deps:
	$(call debian,shellcheck python3-venv $(if $(shell command -v npm),,nodejs npm))

LAST_RELEASE    := 8239bf1f
APIDIFF_VERSION := v0.0.0-20261211212107-2c960c75c82f
APIDIFF_BIN     := $(CACHE)/apidiff/$(APIDIFF_VERSION)/apidiff
.PHONY: apidiff
apidiff: $(APIDIFF_BIN) ## Check that the supported Go packages are compatible with the last release
	@packaging/apidiff.sh $(APIDIFF_BIN) $(CACHE)/apidiff $(LAST_RELEASE)

$(APIDIFF_BIN):
	GOBIN=$(@D) nice -n 10 $(GO) install golang.org/x/exp/cmd/apidiff@$(APIDIFF_VERSION)

$(LINT_BIN):
	@echo "building golangci-lint $(LINT_VERSION) (once; some minutes)"
	GOBIN=$(@D) nice -n 10 $(GO) install github.com/golangci/golangci-lint/v2/cmd/golangci-lint@$(LINT_VERSION)

.PHONY: fmt
fmt: ## gofmt everything
	gofmt -w $$(git ls-files '*.go')

.PHONY: clean
clean: ## Remove build output, but keep downloads
	rm -rf bin dist
