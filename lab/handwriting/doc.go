// Package handwriting holds the benchmark of OCR's signals for handwriting: make bench NAME=handwriting.
package handwriting
