// Package local sets up a language model on this machine. It obtains and verifies the model's file, and runs
// llama.cpp's llama-server with it on loopback, either as a systemd service or in the foreground.
//
// Only the command line uses this package. A node treats the server like any other provider on the local network.
package local

import (
	"fmt"
	"regexp"
	"strings"
)

// File is a file with pinned content.
type File struct {
	Name   string
	Size   int64  // in bytes; 0 if unknown
	SHA256 string // in lower-case hexadecimal
}

// Model describes a model that Recto can install.
type Model struct {
	// Name identifies the model on the command line and in requests.
	Name string
	// Repository and Revision locate Sources on a model hub. All three are empty for a custom model.
	Repository, Revision string
	// Sources are the makers' files from which GGUF is converted.
	Sources []File
	// GGUF is the file that llama-server loads.
	GGUF File
	// Memory is the number of bytes of memory to allow for llama-server; 0 if unknown.
	Memory int64
}

// models lists the built-in models. The first is the default.
var models = []Model{{
	Name:       "granite-3.3-2b", // IBM Granite 3.3 2B Instruct, Apache-2.0
	Repository: "ibm-granite/granite-3.3-2b-instruct",
	Revision:   "707f574c62054322f6b5b04b6d075f0a8f05e0f0",
	Sources: []File{
		{"config.json", 787, "9202d328d8368958aab7dad89a8e6aa35c250b3a2eedd2d8850ee0bcceca65f6"},
		{"tokenizer.json", 3476578, "91168e938f05796aa6dcca7e485e4b30ab52785320c7a6391ecef86e6c84681e"},
		{"tokenizer_config.json", 9930, "f65a6a5a911424c85f157c40cfbdf06e025814c755480ba2e998d7fba1178664"},
		{"model-00001-of-00002.safetensors", 4999999840, "12880d33c0ad4726af5cf8c07406905f9b496253c58ee46f52be8bde8ccf2254"},
		{"model-00002-of-00002.safetensors", 67121712, "a8757c5bf7627933e7fddbd9bab0533491b4dc0962820e0617f356ca1a379ffa"},
	},
	GGUF:   File{"granite-3.3-2b-q4_0.gguf", 1477771168, "1db98f8c48ac72168696675488d6da664492c54662f09bdb9e1781dcd883c347"},
	Memory: 6_000_000_000,
}}

// customPrefix begins the name of every custom model.
const customPrefix = "custom-"

var (
	digestPattern     = regexp.MustCompile(`^[0-9a-f]{64}$`)
	customFilePattern = regexp.MustCompile(`^` + customPrefix + `[0-9a-f]{12}\.gguf$`)
)

// FindModel returns the built-in model of the given name, or the default model if name is empty.
func FindModel(name string) (Model, error) {
	var names []string
	for _, m := range models {
		if name == "" || name == m.Name {
			return m, nil
		}
		names = append(names, m.Name)
	}
	return Model{}, fmt.Errorf("there is no built-in model %q: use %s, or your own GGUF file with --from FILE --sha256 DIGEST", name, strings.Join(names, " or "))
}

// ModelWithDigest returns the model whose GGUF file has the given SHA-256 digest. Unless that is a built-in model,
// its name derives from the digest, so that reviews of one file never validate another.
func ModelWithDigest(digest string) (Model, error) {
	digest = strings.ToLower(digest)
	if !digestPattern.MatchString(digest) {
		return Model{}, fmt.Errorf("%q is not a SHA-256 digest: give the 64 hexadecimal digits that sha256sum prints", digest)
	}
	for _, m := range models {
		if m.GGUF.SHA256 == digest {
			return m, nil
		}
	}
	name := customPrefix + digest[:12]
	return Model{Name: name, GGUF: File{Name: name + ".gguf", SHA256: digest}}, nil
}

// FormatSize formats a number of bytes in decimal units, such as "1.5 GB".
func FormatSize(bytes int64) string {
	switch {
	case bytes >= 1e9:
		return fmt.Sprintf("%.1f GB", float64(bytes)/1e9)
	case bytes >= 1e6:
		return fmt.Sprintf("%.1f MB", float64(bytes)/1e6)
	}
	return fmt.Sprintf("%d bytes", bytes)
}
