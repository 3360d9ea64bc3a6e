//go:build !amd64

package qconv

import (
	"errors"

	ort "github.com/yalue/onnxruntime_go"
)

// Supported reports whether the processor can run the operators.
func Supported() bool { return false }

// Preferred reports whether the operators should replace ONNX Runtime's own.
func Preferred() bool { return false }

// Init does nothing on this architecture.
func Init(string) error { return nil }

// Register fails on this architecture.
func Register(*ort.SessionOptions) error { return errors.ErrUnsupported }
