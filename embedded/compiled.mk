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
WASM_COMPILED  := $(foreach e,pdfium zxing,embedded/$(e)/precompiled/$(e)-$(WASM_PLATFORM)-wazero-$(WAZERO_VERSION).pack)

$(WASM_COMPILED): embedded/wasmcode/wasmcode.go embedded/wasmcode/pack.go embedded/wasmcode/folder.go | compiler
$(WASM_COMPILED): embedded/pdfium/pdfium.wasm embedded/pdfium/runtime.go embedded/zxing/zxing.wasm embedded/zxing/compiled.go

# One run writes both files, because the program embeds them and would otherwise be built twice.
# The recipe first deletes the code of other versions, and the code that builds up to 0.11.0 left in compiled/.
# Meanwhile, go list downloads the program's other modules. If that fails, the build tries again and reports the error.
embedded/pdfium/precompiled/pdfium-%.pack embedded/zxing/precompiled/zxing-%.pack:
	@echo "==> Compiling the PDF and barcode engines. This happens once, and takes a minute or two."
	@rm -f embedded/pdfium/precompiled/*.pack embedded/pdfium/compiled/*.pack
	@rm -f embedded/zxing/precompiled/*.pack embedded/zxing/compiled/*.pack
	@$(GO) list -e -deps ./cmd/recto >/dev/null & \
		$(COMPILER_ENV) $(GO) run ./embedded/precompile $(WASM_COMPILED); status=$$?; wait; exit $$status
endif
