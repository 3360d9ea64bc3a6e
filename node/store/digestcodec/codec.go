// Package digestcodec implements a compact binary encoding for the digests that the document index stores. A node decodes a
// digest of every document at start-up, for which JSON is too slow.
//
// One function describes a type for both directions: it passes a pointer to each field to a Codec, which either writes
// or sets the field.
package digestcodec

import (
	"encoding/binary"
	"errors"
	"math"
	"time"
)

// ErrMalformed means that the data does not have the expected fields.
var ErrMalformed = errors.New("malformed digest")

// Codec encodes or decodes a sequence of values.
type Codec struct {
	data     []byte
	decoding bool
	failed   bool
}

// Encode returns the encoding of the values that fields passes to its Codec.
func Encode(fields func(*Codec)) []byte {
	var c Codec
	fields(&c)
	return c.data
}

// Decode sets the values that fields passes to its Codec. They do not refer to data afterwards.
func Decode(data []byte, fields func(*Codec)) error {
	c := Codec{data: data, decoding: true}
	if fields(&c); c.failed || len(c.data) > 0 {
		return ErrMalformed
	}
	return nil
}

// Int encodes or decodes an integer.
func Int[T ~int | ~int64 | ~uint8](c *Codec, v *T) {
	if !c.decoding {
		c.data = binary.AppendVarint(c.data, int64(*v))
		return
	}
	n, size := binary.Varint(c.data)
	if size <= 0 {
		c.data, c.failed = nil, true
		return
	}
	*v, c.data = T(n), c.data[size:]
}

// length encodes n, or decodes a length. A decoded length never exceeds the number of remaining bytes.
func (c *Codec) length(n int) int {
	if Int(c, &n); c.decoding && (c.failed || n < 0 || n > len(c.data)) {
		c.data, c.failed = nil, true
		return 0
	}
	return n
}

// Strings encodes or decodes each of the strings.
func (c *Codec) Strings(all ...*string) {
	for _, s := range all {
		if n := c.length(len(*s)); c.decoding {
			*s, c.data = string(c.data[:n]), c.data[n:]
		} else {
			c.data = append(c.data, *s...)
		}
	}
}

// Flags encodes or decodes up to 63 booleans.
func (c *Codec) Flags(all ...*bool) {
	var bits int64
	for i, flag := range all {
		if *flag {
			bits |= 1 << i
		}
	}
	if Int(c, &bits); c.decoding {
		for i, flag := range all {
			*flag = bits&(1<<i) != 0
		}
	}
}

// Float encodes or decodes a floating-point number.
func (c *Codec) Float(v *float64) {
	bits := int64(math.Float64bits(*v))
	if Int(c, &bits); c.decoding {
		*v = math.Float64frombits(uint64(bits))
	}
}

// Time encodes or decodes an instant. A decoded time is in UTC.
func (c *Codec) Time(t *time.Time) {
	seconds, nanoseconds := t.Unix(), int64(t.Nanosecond())
	Int(c, &seconds)
	if Int(c, &nanoseconds); c.decoding {
		*t = time.Unix(seconds, nanoseconds).UTC()
	}
}

// Optional encodes or decodes a pointer that may be nil. fields describes the value.
func Optional[T any](c *Codec, p **T, fields func(*T, *Codec)) {
	present := *p != nil
	if c.Flags(&present); !present {
		return
	}
	if c.decoding {
		*p = new(T)
	}
	fields(*p, c)
}

// Slice encodes or decodes a slice. fields describes an element, which must take at least one byte.
func Slice[T any](c *Codec, s *[]T, fields func(*T, *Codec)) {
	if n := c.length(len(*s)); c.decoding && n > 0 {
		*s = make([]T, n)
	}
	for i := range *s {
		fields(&(*s)[i], c)
	}
}

// IsDecoding reports whether c sets the values that it receives.
func (c *Codec) IsDecoding() bool { return c.decoding }
