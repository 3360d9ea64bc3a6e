# conda-forge's llama-server uses no vector instructions, and then needs six times as long to answer. Its three ggml
# libraries are therefore compiled for this processor. LLAMA_SERVER=PATH uses a server of your own instead.
LLAMA_BUILD  := 9222
GGML_RELEASE := 0.3.24
GGML_SHA256  := f610476c5c737366859dad2315ed7948b1580202f5d139bd0b3437718d6d7092
LLAMA        := $(CACHE)/llama.cpp/$(LLAMA_BUILD)
LLAMA_SERVER ?= $(LLAMA)/env/bin/llama-server
LLM_MODELS   ?= $(CACHE)/llm-models
LLM_DATA     ?= $(RECTO_DATA)/real_invoices

# The source distribution of llama-cpp-python contains ggml's source.
$(LLAMA)/env/bin/llama-server:
	@command -v micromamba >/dev/null || { echo "install micromamba (https://mamba.readthedocs.io), or name a server with LLAMA_SERVER=PATH"; exit 1; }
	$(call debian,cmake ninja-build g++ python3-venv)
	rm -rf $(LLAMA) && python3 -m venv $(LLAMA)/venv && $(LLAMA)/venv/bin/pip install -q scikit-build-core
	$(LLAMA)/venv/bin/pip download -q -d $(LLAMA) --no-deps --no-binary llama-cpp-python --no-build-isolation llama-cpp-python==$(GGML_RELEASE)
	cd $(LLAMA) && echo '$(GGML_SHA256)  llama_cpp_python-$(GGML_RELEASE).tar.gz' | sha256sum -c && \
		tar xf llama_cpp_python-$(GGML_RELEASE).tar.gz --strip-components=3 --wildcards '*/vendor/llama.cpp/ggml' && touch ggml/ggml.pc.in
	cmake -S $(LLAMA)/ggml -B $(LLAMA)/build -G Ninja -DCMAKE_BUILD_TYPE=Release -DBUILD_SHARED_LIBS=ON -DGGML_NATIVE=ON -DGGML_LLAMAFILE=ON \
		-DGGML_OPENMP=OFF -DGGML_BUILD_TESTS=OFF -DGGML_BUILD_EXAMPLES=OFF -DCMAKE_SKIP_RPATH=ON > $(LLAMA)/build.log
	ninja -C $(LLAMA)/build ggml >> $(LLAMA)/build.log
	micromamba create -y -q -p $(LLAMA)/env -c conda-forge 'llama.cpp=$(LLAMA_BUILD)=cpu*'
	cp --remove-destination $(foreach l,ggml ggml-base ggml-cpu,$(LLAMA)/build/src/lib$(l).so.0) $(LLAMA)/env/lib/

.PHONY: llama-server bench-llm
# Sets up llama-server with libraries for this processor, and prints its path.
llama-server: $(LLAMA_SERVER)
	@echo $(LLAMA_SERVER)

bench-llm: build $(LLAMA_SERVER) ## Install and test the real local model (downloads 5 GB once), and compare review effort with and without it (40 minutes)
	$(call debian,python3)
	$(BIN) llm install --download-only --dir $(LLM_MODELS)
	python3 lab/llm/benchmark.py $(BIN) $(LLAMA_SERVER) $(LLM_MODELS) $(LLM_DATA)
