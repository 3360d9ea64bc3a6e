package pdffile

import (
	"bufio"
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"fmt"
	"hash"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// Writer writes a PDF object by object, and retains only the offsets and digests of the objects.
// A *Stream or Ref within an object is written as an indirect object, once. Close reports write errors.
type Writer struct {
	out      *bufio.Writer
	digest   hash.Hash
	size     int
	offsets  []int // by ID - 1
	streams  map[[sha256.Size]byte]ID
	copies   map[Ref]ID
	pending  []Ref
	deflater *zlib.Writer
}

// NewWriter starts a PDF of version 1.7.
func NewWriter(w io.Writer) *Writer {
	out := &Writer{out: bufio.NewWriter(w), digest: sha256.New(), streams: map[[sha256.Size]byte]ID{}, copies: map[Ref]ID{}}
	out.write([]byte("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"))
	return out
}

func (w *Writer) write(b []byte) {
	_, _ = w.out.Write(b) // bufio retains the error for Flush
	w.digest.Write(b)
	w.size += len(b)
}

// Flush writes buffered data, and returns the first write error.
func (w *Writer) Flush() error { return w.out.Flush() }

// Reserve returns the number of an object that the caller must write with Set.
func (w *Writer) Reserve() ID {
	w.offsets = append(w.offsets, 0)
	return ID(len(w.offsets))
}

// Add writes an indirect object.
func (w *Writer) Add(o Object) ID {
	id := w.Reserve()
	w.Set(id, o)
	return id
}

// Set writes the indirect object with a reserved number.
func (w *Writer) Set(id ID, o Object) {
	if s, ok := o.(*Stream); ok {
		head, data := w.encodeStream(s)
		w.writeObject(id, head, data, []byte("\nendstream"))
		return
	}
	w.writeObject(id, w.appendObject(nil, o))
}

func (w *Writer) writeObject(id ID, parts ...[]byte) {
	w.offsets[id-1] = w.size
	w.write(fmt.Appendf(nil, "%d 0 obj\n", id))
	for _, b := range parts {
		w.write(b)
	}
	w.write([]byte("\nendobj\n"))
}

// encodeStream returns what precedes the data of a stream, and the data. It compresses streams without a filter,
// except for metadata.
func (w *Writer) encodeStream(s *Stream) (head, data []byte) {
	dict, data := Dict{}, s.Data
	maps.Copy(dict, s.Dict)
	if dict["Filter"] == nil && As[Name](dict["Type"]) != "Metadata" && len(data) > 100 {
		var b bytes.Buffer
		if w.deflater == nil {
			w.deflater = zlib.NewWriter(&b)
		}
		w.deflater.Reset(&b)
		_, _ = w.deflater.Write(data) // a bytes.Buffer accepts everything
		_ = w.deflater.Close()
		dict["Filter"], dict["DecodeParms"], data = Name("FlateDecode"), nil, b.Bytes()
	}
	dict["Length"] = len(data)
	return append(w.appendObject(nil, dict), "\nstream\n"...), data
}

// addStream writes a stream, unless an equal one was written before.
func (w *Writer) addStream(s *Stream) ID {
	head, data := w.encodeStream(s)
	h := sha256.New()
	h.Write(head)
	h.Write(data)
	key := [sha256.Size]byte(h.Sum(nil))
	if w.streams[key] == 0 {
		w.streams[key] = w.Reserve()
		w.writeObject(w.streams[key], head, data, []byte("\nendstream"))
	}
	return w.streams[key]
}

func (w *Writer) appendObject(b []byte, o Object) []byte {
	switch v := o.(type) {
	case bool:
		return strconv.AppendBool(b, v)
	case int:
		return strconv.AppendInt(b, int64(v), 10)
	case float64:
		return appendReal(b, v)
	case Literal:
		return append(b, v...)
	case Name:
		return appendName(b, v)
	case ID:
		return fmt.Appendf(b, "%d 0 R", v)
	case *Stream:
		return w.appendObject(b, w.addStream(v))
	case Ref:
		if w.copies[v] == 0 {
			w.copies[v], w.pending = w.Reserve(), append(w.pending, v)
		}
		return w.appendObject(b, w.copies[v])
	case Array:
		b = append(b, '[')
		for _, item := range v {
			b = append(w.appendObject(b, item), ' ')
		}
		return append(b, ']')
	case Dict:
		b = append(b, "<<"...)
		for _, key := range slices.Sorted(maps.Keys(v)) {
			if v[key] != nil {
				b = w.appendObject(append(appendName(b, key), ' '), v[key])
			}
		}
		return append(b, ">>"...)
	}
	return append(b, "null"...)
}

func appendName(b []byte, name Name) []byte {
	b = append(b, '/')
	for _, c := range []byte(name) {
		if c <= ' ' || c > '~' || strings.IndexByte(delimiters+"#", c) >= 0 {
			b = fmt.Appendf(b, "#%02X", c)
		} else {
			b = append(b, c)
		}
	}
	return b
}

// format returns o as it is written, and queues the objects that it refers to.
func (w *Writer) format(o Object) Literal { return Literal(w.appendObject(nil, o)) }

// writePending writes all objects that are referred to.
func (w *Writer) writePending() {
	for ; len(w.pending) > 0; w.pending = w.pending[1:] {
		w.Set(w.copies[w.pending[0]], Resolve(w.pending[0]))
	}
}

// Close writes all objects that are still referred to, and the trailer with the given catalogue and information dictionary.
// The file's identifier is a digest of its content.
func (w *Writer) Close(root, info Object) error {
	trailer := Dict{"Root": root, "Info": info}
	w.appendObject(nil, trailer) // queues the references
	w.writePending()
	id := Literal(fmt.Sprintf("<%X>", w.digest.Sum(nil)[:16]))
	trailer["ID"], trailer["Size"] = Array{id, id}, len(w.offsets)+1
	table := fmt.Appendf(nil, "xref\n0 %d\n0000000000 65535 f \n", len(w.offsets)+1)
	for _, offset := range w.offsets {
		table = fmt.Appendf(table, "%010d 00000 n \n", offset)
	}
	w.write(fmt.Appendf(w.appendObject(append(table, "trailer\n"...), trailer), "\nstartxref\n%d\n%%%%EOF\n", w.size))
	return w.out.Flush()
}
