# `make help` lists the targets.
SHELL      := bash
.DEFAULT_GOAL := help
.DELETE_ON_ERROR:

ifneq ($(shell uname -s),Linux)
$(error Recto builds and runs only on Linux. On macOS or Windows, run Recto with "docker compose up" and the tests with "docker compose run --rm test")
endif
ifeq ($(wildcard cmd/recto/VERSION),)
$(error The current folder is not a checkout of Recto. Run make in the checkout, or use make -C CHECKOUT)
endif

# Rules for all makefiles, which the tests in lab/internal/makecheck enforce:
# - Make splits names at spaces, so all paths are relative. A recipe that needs an absolute path uses "$$PWD/...".
# - A recipe deletes through $(REMOVE), which refuses paths outside .cache, bin and dist.
# - A variable that users may set is assigned with ?=. If it holds a path, it is no target, and recipes quote it.
# - make -n runs each line that contains $(MAKE), so such a line does nothing else.
REMOVE := packaging/remove.sh
# quote TEXT: TEXT as one word for the shell. absolute PATH: the same for PATH made absolute.
quote    = '$(subst ','\'',$(1))'
absolute = "$$(realpath -ms -- $(call quote,$(1)))"
override SOURCES = Makefile $(filter %.mk,$(MAKEFILE_LIST))

CACHE   := .cache
BIN     := bin/recto
GO      ?= go
VERSION := $(file <cmd/recto/VERSION)
COMMIT  := $(shell git describe --always --dirty --abbrev=8 --exclude '*' 2>/dev/null)
BUNDLE_KEY ?=
LDFLAGS := -s -w -X main.version=$(VERSION) -X main.commit=$(COMMIT) -X main.built=$(shell git log -1 --format=%cI 2>/dev/null) $(if $(BUNDLE_KEY),-X main.maker=$(shell tail -n 1 $(call quote,$(BUNDLE_KEY).pub)))
GOFLAGS_BUILD := -ldflags '$(LDFLAGS)'
export CGO_ENABLED := 1
# The build, the tests and the linters share compiled packages only if all of them use the same flags.
# No binary keeps debug information, so no package is compiled with it.
SHARED_FLAGS   := -trimpath -gcflags=all=-dwarf=false
export GOFLAGS := $(filter-out $(SHARED_FLAGS),$(shell $(GO) env GOFLAGS)) $(SHARED_FLAGS)
# The compiler is faster with fewer garbage collections. Its output is the same.
COMPILER_ENV := GOGC=400 GOMEMLIMIT=1GiB

# debian PACKAGE...: install the Debian packages that are missing. The build, the demo and make test never call it.
debian = @packaging/install.sh debian $(1)
# require TOOL...: fail unless these tools are installed in the versions that packaging/install.sh names.
require = @packaging/install.sh require $(1)

include embedded/compiled.mk

# list PATTERN: print the targets that match an awk pattern, with their descriptions.
define list
awk -F':.*## ' '/^[a-z-]+:.*## / && $(1) { sub(/^(soak|bench)-/, "", $$1); printf "  %-16s %s\n", $$1, $$2 }' $(SOURCES)
endef

.PHONY: help
help:
	@$(call list,!/^(soak|bench)-/)

.PHONY: compiler
compiler:
	@packaging/install.sh compiler "$$($(GO) env CC)"

.PHONY: build
build: compiler $(WASM_COMPILED) ## Build bin/recto, with its engines, models and web interface
	@echo "==> Compiling and linking $(BIN). The first build compiles about 1,000 packages, and takes several minutes."
	@$(COMPILER_ENV) $(GO) build $(GOFLAGS_BUILD) -o $(BIN) ./cmd/recto
	@ls -lh $(BIN) | awk '{print $$9": "$$5}'

.PHONY: soak bench
soak: ## List the long tests; NAME=x runs one
bench: ## List the benchmarks; NAME=x runs one
soak bench:
	@names=$$($(call list,/^$@-/)); \
	if [ -z '$(NAME)' ]; then echo "make $@ NAME=..."; echo "$$names"; \
	elif grep -q '^  $(NAME) ' <<<"$$names"; then $(MAKE) --no-print-directory $@-$(NAME); \
	else echo "NAME=$(NAME) is unknown. Choose one of:"; echo "$$names"; exit 1; fi

.PHONY: eval
eval: build ## Measure accuracy on the data sets of make data, or those in RECTO_DATA
	@packaging/eval.sh $(BIN)

OUT ?= $(CACHE)/answers
.PHONY: answers
answers: build ## Write all results for RECTO_DATA to OUT, to compare builds
	@packaging/answers.sh $(BIN) $(call quote,$(OUT))

RULES ?=
.PHONY: rules
rules: build papers ## List the extraction rules that no labelled document needs
	$(GO) run ./lab/rules $(RULES)

.PHONY: train
train: build ## Train the built-in field models on RECTO_DATA
	packaging/train.sh bin/recto

.PHONY: licences
licences: ## Collect the licence texts after go.mod has changed
	@mkdir -p $(CACHE)
	$(GO) run ./cmd/recto/licences/collect > $(CACHE)/texts.zst
	cp $(CACHE)/texts.zst cmd/recto/licences/texts.zst

.PHONY: fmt
fmt: ## Format all Go files
	gofmt -w $$(git ls-files '*.go')

.PHONY: clean
clean: ## Remove build output, but keep downloads
	$(REMOVE) bin dist

include packaging/demo.mk
include lab/data/data.mk
include lab/test.mk
include lab/clients.mk
include lab/soak.mk
include lab/bench.mk
include lab/papers/papers.mk
include lab/llm/llm.mk
include packaging/release.mk
include embedded/onnx/runtime.mk
include embedded/onnx/qconv/sanitiser.mk
include node/store/blob/minio.mk
include node/connect/bucket/azurite.mk
include node/connect/oidc/provider.mk
include node/connect/oidc/keycloak.mk
include node/export/ubl/rules.mk
include node/e2e/axe.mk
include node/e2e/screenshots.mk
include cmd/recto/internal/mcpserver/inspector.mk
include node/export/rendition/testdata/verapdf/verapdf.mk

# The checks below need all makefiles, and stop make before it runs a recipe.

# Installers empty the folders that they are given, so a variable assigned with := or = cannot be set from outside.
override SETTABLE := BIN VERSION COMMIT LDFLAGS LAST_RELEASE
override FIXED    := $(filter-out $(SETTABLE),$(shell sed -nE 's/^([A-Za-z0-9_]+) *[:+]?=.*/\1/p' $(SOURCES)))
override REFUSED  := $(sort $(foreach name,$(FIXED),$(if $(findstring command line,$(origin $(name)))$(findstring environment override,$(origin $(name))),$(name))))
ifneq ($(REFUSED),)
$(error $(REFUSED) cannot be set, because the makefiles rely on the value. To keep downloads on another disk, make .cache a symbolic link)
endif

# The targets in NEED_PLAIN_PATH use tools that fail in a path with spaces or punctuation.
ifneq ($(filter $(NEED_PLAIN_PATH),$(MAKECMDGOALS)),)
ifneq ($(shell pwd -P | grep '[^[:alnum:]/._-]'),)
$(error $(filter $(NEED_PLAIN_PATH),$(MAKECMDGOALS)) cannot run here, because its tools fail in a path with spaces or punctuation. Use a checkout in another folder)
endif
endif
