// Package qconv implements the recogniser's 8-bit 1×1 convolutions and gates as custom operators of ONNX Runtime, for x86
// processors that have AVX2 but neither AVX-512 nor VNNI.
//
// The model defines the operators QConv, QConvGelu and QGate as functions of ONNX Runtime's own operators
// (lab/models/fuse.py). ONNX Runtime runs those functions in a session for which Register was not called, with the same results.
//
// The C code is not sandboxed. The setting reading.disable_avx2_kernel turns it off, and make test-kernel runs it under
// AddressSanitizer and UndefinedBehaviorSanitizer.
package qconv
