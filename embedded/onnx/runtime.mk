# The ONNX Runtime library that embedded/onnx embeds in the binary, for both
# architectures. It is committed, so that a plain `go build` or `go install` works.
# `make onnxruntime` rebuilds it from the pinned Python wheels after the version or a
# checksum has changed. It verifies the SHA-256 of each wheel and of the library
# inside. A test compares the committed files with the same checksums.
ONNX_VERSION := 1.32.0
ONNX_ARCHES  := arm64 amd64

ONNX_PLATFORM_amd64 := manylinux_2_28_x86_64
ONNX_WHEEL_amd64    := 5a34fc4dfeb5a7b4a74c95dcba1e773d722abda720b474edf1b0c419dc6d163d
ONNX_SO_amd64       := 6c1585d1bbf45b0712ea4a21b705c5fcb4ba04ff2e30f1fbf81a49faf658638f
ONNX_PLATFORM_arm64 := manylinux_2_28_aarch64
ONNX_WHEEL_arm64    := 2303372a85299b6757b0e11e1cbf13e410ddf7e10c37f4b37e99d1c90e7daf7c
ONNX_SO_arm64       := 49852228a93995158b2a813d4df487d47a1b76b0eaa894507ef49e91b6d7954a

ONNX_MEMBER := onnxruntime/capi/libonnxruntime.so.$(ONNX_VERSION)

.PHONY: onnxruntime $(ONNX_ARCHES:%=onnxruntime-%)
onnxruntime: $(ONNX_ARCHES:%=onnxruntime-%)

$(ONNX_ARCHES:%=onnxruntime-%): onnxruntime-%:
	$(call require,python)
	@mkdir -p $(CACHE)/onnxruntime-$(ONNX_VERSION)-$*
	python3 -m pip download -q --disable-pip-version-check --no-deps --only-binary=:all: --implementation cp --python-version 3.11 \
	--platform $(ONNX_PLATFORM_$*) -d $(CACHE)/onnxruntime-$(ONNX_VERSION)-$* onnxruntime==$(ONNX_VERSION)
	$(GO) run ./embedded/onnx/pack -wheel "$$(echo $(CACHE)/onnxruntime-$(ONNX_VERSION)-$*/*.whl)" -wheel-sha256 $(ONNX_WHEEL_$*) \
	-member $(ONNX_MEMBER) -member-sha256 $(ONNX_SO_$*) -out embedded/onnx/lib/libonnxruntime-linux-$*.so.zst \
	-licences embedded/onnx/LICENCES.txt
