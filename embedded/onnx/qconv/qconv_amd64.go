package qconv

/*
#cgo CFLAGS: -std=c23 -O2
#cgo LDFLAGS: -ldl
// For make test-kernel. AddressSanitizer needs the C++ library to be loaded before ONNX Runtime throws an exception.
#cgo sanitiser CFLAGS: -g -fsanitize=address,undefined
#cgo sanitiser LDFLAGS: -fsanitize=address,undefined -Wl,--no-as-needed -lstdc++
#include <stdlib.h>

bool qconv_init(const char *path);
bool qconv_register(void *options);
*/
import "C"

import (
	"errors"
	"reflect"
	"unsafe"

	ort "github.com/yalue/onnxruntime_go"
	"golang.org/x/sys/cpu"
)

// Supported reports whether the processor can run the operators.
func Supported() bool { return cpu.X86.HasAVX2 }

// Preferred reports whether the operators should replace ONNX Runtime's own, which use AVX-512 and VNNI where they can.
func Preferred() bool { return Supported() && !cpu.X86.HasAVX512BW && !cpu.X86.HasAVXVNNI }

// Init creates the operators in the ONNX Runtime library that was loaded from path. It must precede Register.
func Init(path string) error {
	name := C.CString(path)
	defer C.free(unsafe.Pointer(name))
	if !C.qconv_init(name) {
		return errors.New("qconv: ONNX Runtime did not create the custom operators")
	}
	return nil
}

// Register adds the operators to the sessions that are created with opts. Supported must be true.
func Register(opts *ort.SessionOptions) error {
	handle := reflect.ValueOf(opts).Elem().FieldByName("o").UnsafePointer() // the binding has no method for custom operators
	if !C.qconv_register(handle) {
		return errors.New("qconv: ONNX Runtime did not register the custom operators")
	}
	return nil
}
