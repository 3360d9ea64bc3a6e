// Package limits declares the resource limits of reading a file. It imports only the standard library, so that
// package config does not depend on the OCR and PDF engines.
package limits

import "time"

// Limits bounds the resources that one file may use.
type Limits struct {
	MaxBytes    int64         // per file
	MaxPages    int           // per document
	MaxPixels   int           // per page
	PageTimeout time.Duration // working time to decode one page
	FileTimeout time.Duration // time to process one document
}

// Default returns the limits that apply unless others are configured.
func Default() Limits {
	return Limits{MaxBytes: 512 << 20, MaxPages: 2000, MaxPixels: 50_000_000, PageTimeout: 30 * time.Second, FileTimeout: 10 * time.Minute}
}
