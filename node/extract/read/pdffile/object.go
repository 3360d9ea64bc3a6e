// Package pdffile writes PDF files, and reads the objects of files that PDFium has written.
//
// It is not a general PDF parser: PDFium decrypts and repairs an untrusted file in its sandbox, and writes a copy with a
// uniform syntax. Only content streams keep the syntax of their producer.
package pdffile

import (
	"fmt"
	"math"
	"strconv"
	"unicode/utf16"
)

// Object is nil, bool, int, float64, Name, Literal, Array, Dict, *Stream, ID or Ref.
type Object = any

// Name is a name without its slash and escapes.
type Name string

// Literal is a token that is written as it is, such as a string with its delimiters.
type Literal string

// Array is an array.
type Array []Object

// Dict is a dictionary.
type Dict map[Name]Object

// Stream is a stream. Data is encoded with the filters that Dict names.
type Stream struct {
	Dict Dict
	Data []byte
}

// ID is the number of an indirect object in the file that is being written.
type ID int

// Ref refers to an indirect object of a File.
type Ref struct {
	file   *File
	number int
}

// Resolve returns the object that o refers to, or o if it is not a Ref.
func Resolve(o Object) Object {
	if ref, ok := o.(Ref); ok {
		return ref.file.load(ref.number)
	}
	return o
}

// As returns the resolved object, or the zero value if it has another type.
func As[T any](o Object) T {
	v, _ := Resolve(o).(T)
	return v
}

// List returns the elements of an array, or a single object as an array.
func List(o Object) Array {
	switch v := Resolve(o).(type) {
	case nil:
		return nil
	case Array:
		return v
	}
	return Array{o}
}

// Number returns the value of an integer or a real number.
func Number(o Object) (float64, bool) {
	switch v := Resolve(o).(type) {
	case int:
		return float64(v), true
	case float64:
		return v, true
	}
	return 0, false
}

// TextString returns s as a string of the PDF's metadata.
func TextString(s string) Literal {
	b := []byte("<FEFF")
	for _, unit := range utf16.Encode([]rune(s)) {
		b = fmt.Appendf(b, "%04X", unit)
	}
	return Literal(append(b, '>'))
}

// Matrix is a transformation: x' = a x + c y + e, y' = b x + d y + f.
type Matrix [6]float64

// Then returns the transformation that applies m first and n second.
func (m Matrix) Then(n Matrix) Matrix {
	return Matrix{
		m[0]*n[0] + m[1]*n[2], m[0]*n[1] + m[1]*n[3], m[2]*n[0] + m[3]*n[2], m[2]*n[1] + m[3]*n[3],
		m[4]*n[0] + m[5]*n[2] + n[4], m[4]*n[1] + m[5]*n[3] + n[5],
	}
}

// Inverse returns the transformation that reverses m.
func (m Matrix) Inverse() Matrix {
	det := m[0]*m[3] - m[1]*m[2]
	return Matrix{m[3] / det, -m[1] / det, -m[2] / det, m[0] / det, (m[2]*m[5] - m[3]*m[4]) / det, (m[1]*m[4] - m[0]*m[5]) / det}
}

// String returns the six operands of m.
func (m Matrix) String() string {
	var b []byte
	for _, v := range m {
		b = append(appendReal(b, v), ' ')
	}
	return string(b[:len(b)-1])
}

func appendReal(b []byte, v float64) []byte {
	if v = math.Round(v*1e8) / 1e8; v == 0 || math.IsNaN(v) || math.IsInf(v, 0) {
		return append(b, '0')
	}
	if b = strconv.AppendFloat(b, v, 'f', -1, 64); math.Abs(v) > math.MaxInt32 && v == math.Trunc(v) {
		return append(b, ".0"...) // beyond the range of integers
	}
	return b
}
