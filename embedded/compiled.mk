# Compiles the engines' WebAssembly to machine code ahead of time and embeds the result,
# so that the first document on a fresh machine does not wait for compilation. The file
# names include the version of wazero, so an upgrade recompiles the engines.
# A cross-compiled binary compiles them when it processes its first document.
WAZERO_VERSION := $(shell awk '$$1 == "github.com/tetratelabs/wazero" { print $$2 }' go.mod)
# A test binary has no record of its wazero version, and would otherwise
# ignore the precompiled code.
# Go's own linker takes a third less CPU than gcc for the test binaries that use cgo.
TEST_LINKER    := -linkmode=internal -X github.com/tetratelabs/wazero/internal/version.version=$(WAZERO_VERSION)
TEST_LDFLAGS   := -ldflags '$(TEST_LINKER)'
WASM_PLATFORM  := $(shell $(GO) env GOOS)-$(shell $(GO) env GOARCH)
WASM_COMPILED  :=
ifeq ($(WASM_PLATFORM),$(shell $(GO) env GOHOSTOS)-$(shell $(GO) env GOHOSTARCH))
WASM_COMPILED  := $(foreach e,pdfium zxing,embedded/$(e)/compiled/$(e)-$(WASM_PLATFORM)-wazero-$(WAZERO_VERSION).pack)

# On amd64 the engines are compiled by a copy of wazero with a better code generator. The binary links the unmodified wazero.
ifeq ($(notdir $(subst -,/,$(WASM_PLATFORM))),amd64)
WAZERO_PATCHED   := .cache/wazero-$(WAZERO_VERSION)
PRECOMPILE_FLAGS := -modfile=$(WAZERO_PATCHED).mod
$(WASM_COMPILED): embedded/precompile/wazero-amd64.patch | $(WAZERO_PATCHED).mod
$(WAZERO_PATCHED).mod: embedded/precompile/wazero-amd64.patch go.mod go.sum
	@$(GO) mod download github.com/tetratelabs/wazero
	@rm -rf $(WAZERO_PATCHED) && mkdir -p $(@D)
	@cp -R "$$($(GO) list -m -f '{{.Dir}}' github.com/tetratelabs/wazero)" $(WAZERO_PATCHED) && chmod -R u+w $(WAZERO_PATCHED)
	cd $(WAZERO_PATCHED) && GIT_DIR=/dev/null git apply '$(CURDIR)/$<'
	@cp go.sum $(WAZERO_PATCHED).sum && cp go.mod $@
	@$(GO) mod edit -replace=github.com/tetratelabs/wazero=./$(WAZERO_PATCHED) $@

.PHONY: test-wazero
test-wazero: $(WAZERO_PATCHED).mod ## Run the WebAssembly specification's and wazero's tests on the patched code generator
	$(GO) test $(PRECOMPILE_FLAGS) -vet=off -skip Interpreter \
		$(addprefix github.com/tetratelabs/wazero/internal/integration_test/,spectest/... engine fuzzcases)
endif

$(filter embedded/pdfium/%,$(WASM_COMPILED)): embedded/pdfium/pdfium.wasm embedded/pdfium/runtime.go
$(filter embedded/zxing/%,$(WASM_COMPILED)): embedded/zxing/zxing.wasm embedded/zxing/compiled.go
$(WASM_COMPILED): embedded/wasmcode/wasmcode.go embedded/wasmcode/pack.go | compiler
	@rm -f $(@D)/*.pack
	$(GO) run $(PRECOMPILE_FLAGS) ./embedded/precompile -engine $(word 2,$(subst /, ,$@)) -out $@
endif
