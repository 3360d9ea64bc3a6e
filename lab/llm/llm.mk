# llama-server is installed in LLAMA/env. LLAMA_SERVER=PATH uses a server of your own instead.
LLAMA_BUILD  := 9222
LLAMA        ?= $(CACHE)/llama.cpp/$(LLAMA_BUILD)
LLAMA_SERVER ?=
LLAMA_BIN    := $(call absolute,$(or $(LLAMA_SERVER),$(LLAMA)/env/bin/llama-server))
LLM_MODELS   ?= $(CACHE)/llm-models
LLM_DATA     ?= $(RECTO_DATA)/real_invoices
# The number of invoices that bench-llm measures; by default, each supplier's first.
LLM_LIMIT    ?=

.PHONY: llama-server bench-llm bench-llm-schemas
# Sets up llama-server with libraries for this processor, and prints its path.
llama-server:
	$(if $(LLAMA_SERVER),test -x $(LLAMA_BIN),@lab/llm/install-server.sh $(call quote,$(LLAMA)) $(LLAMA_BUILD))
	@echo $(LLAMA_BIN)

bench-llm: llama-server build ## Install and test the real local model (downloads 5 GB once), and compare review effort with and without it (40 minutes)
	$(call require,python)
	$(BIN) llm local install --download-only --dir $(call absolute,$(LLM_MODELS))
	$(REQUIRE_IDLE)
	set -o pipefail; python3 -u lab/llm/benchmark.py $(BIN) $(LLAMA_BIN) $(call absolute,$(LLM_MODELS)) $(call quote,$(LLM_DATA)) $(if $(LLM_LIMIT),--limit $(call quote,$(LLM_LIMIT))) | $(CHECK_FLOORS)

# The folder for the servers and the model of soak-llm-servers. ONLY_SERVER=ollama or ONLY_SERVER=llama-server tests only one.
LLM_SERVERS ?= $(CACHE)/llm-servers
ONLY_SERVER ?=
.PHONY: soak-llm-servers
soak-llm-servers: build ## Set-up, schemas and context limits with real llama-server and Ollama (needs micromamba; downloads a model of 270 MB)
	$(call require,python)
	python3 lab/llm/servers.py $(BIN) $(call absolute,$(LLM_SERVERS)) $(if $(ONLY_SERVER),$(call quote,$(ONLY_SERVER)))

bench-llm-schemas: llama-server build ## Score the real local model on six documents with schemas: through Recto, with a plain request, and without it
	$(call require,python)
	$(BIN) llm local install --download-only --dir $(call absolute,$(LLM_MODELS))
	set -o pipefail; python3 -u lab/llm/schemas.py $(BIN) --server $(LLAMA_BIN) --models $(call absolute,$(LLM_MODELS)) | $(CHECK_FLOORS)

.PHONY: bench-llm-route
bench-llm-route: llama-server build ## Run the real local model before a mock large one on ten short documents, and count those that end locally
	$(call require,python)
	$(BIN) llm local install --download-only --dir $(call absolute,$(LLM_MODELS))
	set -o pipefail; python3 -u lab/llm/route.py $(BIN) --server $(LLAMA_BIN) --models $(call absolute,$(LLM_MODELS)) | $(CHECK_FLOORS)
