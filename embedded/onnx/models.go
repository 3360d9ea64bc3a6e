package onnx

import _ "embed"

// Names of the shipped models. models/README.md is their card: where they come
// from, under which licence, what was changed and how they measure.
const (
	Detector   = "det" // finds lines of text: image 1×3×H×W → probability map 1×1×H×W
	Recogniser = "rec" // reads a line: strip 1×3×32×W, W a multiple of 8 → 1×(W/8)×N, the classes with the blank first, features, scripts and the backbone's features
	Han        = "han" // reads Chinese and Japanese: features 1×T×120 → 1×T×3, best class, its posterior, that of the space
)

// inputName names the input tensor of all models. Asking ONNX Runtime for the names would load each model twice.
const inputName = "x"

// model is a shipped model.
type model struct {
	parts  [][]byte // concatenated Protocol Buffers merge, so a later part adds nodes to the graph of the first
	output string
	sum    string // the start of the SHA-256 of the parts; a test verifies it, so that no start has to compute it
}

//go:embed models/det.onnx
var detector []byte

//go:embed models/rec.onnx
var recogniser []byte

//go:embed models/rec.charset.txt
var charset string

//go:embed models/rec.spelling.txt
var spelling string

//go:embed models/scripts.onnx
var scriptHead []byte

//go:embed models/backbone.onnx
var backbone []byte

//go:embed models/han.onnx
var han []byte

//go:embed models/han.charset.txt
var hanCharset string

var models = map[string]model{
	Detector:   {[][]byte{detector}, "fetch_name_0", "efa6da8deae0a575"},
	Recogniser: {[][]byte{recogniser, scriptHead, backbone}, "steps_with_backbone", "4b15e890c387e268"},
	Han:        {[][]byte{han}, "steps", "62ce3c13670b97ba"},
}

// HanCharset is like Charset for the classes of Han.
func HanCharset() string { return hanCharset }

// Charset is what the classes of the Recogniser after the blank stand for, one
// character a class; the last is the space.
func Charset() string { return charset }

// Spelling is which letters follow which how often on business papers, for when the
// Recogniser is not sure.
func Spelling() string { return spelling }
