# Both runs call the kernel directly, so they also exercise it on processors where a node would not choose it.
# The harness checks every access to a tensor. ONNX Runtime's arena hides those in the Go tests, which add the
# operators and the real model. Their build tag recompiles only qconv and onnx.
.PHONY: test-kernel
test-kernel: compiler ## Run the AVX2 OCR kernel under AddressSanitizer and UndefinedBehaviorSanitizer
ifeq ($(shell grep -qsw avx2 /proc/cpuinfo && echo yes),yes)
	@mkdir -p .cache
	$$($(GO) env CC) -std=c23 -O1 -g -fsanitize=address,undefined -fno-sanitize-recover=all -Iembedded/onnx/qconv -o .cache/qconv-harness \
		embedded/onnx/qconv/testdata/harness.c embedded/onnx/qconv/conv_amd64.c -lm
	.cache/qconv-harness
	UBSAN_OPTIONS=halt_on_error=1 $(GO) test -tags sanitiser -vet=off -count=1 -run TestKernel ./embedded/onnx
else
	@echo 'test-kernel: skipped, because this processor has no AVX2'
endif
