package onnx

import _ "embed"

// Names of the shipped models. models/README.md is their card: where they come
// from, under which licence, what was changed and how they measure.
const (
	Detector   = "det" // finds lines of text: image 1×3×H×W → probability map 1×1×H×W
	Recogniser = "rec" // reads a line: strip 1×3×32×W → classes 1×(W/8)×C, blank first
)

// Names of the input and output tensor of both models. Asking ONNX Runtime for them would load each model twice.
const (
	inputName  = "x"
	outputName = "fetch_name_0"
)

//go:embed models/det.onnx
var detector []byte

//go:embed models/rec.onnx
var recogniser []byte

//go:embed models/rec.charset.txt
var charset string

//go:embed models/rec.spelling.txt
var spelling string

var models = map[string][]byte{Detector: detector, Recogniser: recogniser}

// Charset is what the classes of the Recogniser after the blank stand for, one
// character a class; the last is the space.
func Charset() string { return charset }

// Spelling is which letters follow which how often on business papers, for when the
// Recogniser is not sure.
func Spelling() string { return spelling }
