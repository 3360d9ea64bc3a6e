// Package handwriting holds the benchmark of OCR's signals for handwriting, and of the doubts that they cause on printed
// scans: make bench NAME=handwriting.
package handwriting
