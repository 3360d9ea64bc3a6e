package pdfium

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"github.com/klippa-app/go-pdfium/requests"
)

// PDFium's API returns an image's stream, but not its masks, palette or decode parameters. They are taken from a copy of
// the file that PDFium writes. The copy has a uniform syntax, and holds the objects as PDFium understands them.

const (
	maxIndexedFile    = 8 << 20 // bytes; the images of a larger file have no digest
	maxIndexedPages   = 32      // nor have those of a longer file, whose pages several nodes may open separately
	maxReferenceDepth = 8
)

// savedObject is an indirect object in the copy of a file.
type savedObject struct {
	value  []byte // for a stream, its dictionary
	stream []byte

	visited bool
	digest  []byte // nil while it is computed, or if there is none
}

// streamIndex finds the streams of a file by their content.
type streamIndex struct {
	objects  map[int]*savedObject
	byLength map[int][]*savedObject
}

// indexStreams sets d.streams at its first call. d.streams stays nil if the file cannot be indexed.
func (d *Document) indexStreams(ctx context.Context) error {
	err := d.do(ctx, func(in *instance) error {
		if d.indexed || d.src.Size > maxIndexedFile || d.pages > maxIndexedPages {
			return nil
		}
		d.indexed = true
		out := &bounded{limit: 2 * maxIndexedFile}
		out.Grow(int(d.src.Size + d.src.Size/8))
		if err := in.guarded(ctx, "copy the file", func() error { return d.saveCopy(in, out) }); err != nil {
			return err
		}
		d.streams = newStreamIndex(out.Bytes())
		return nil
	})
	if errors.Is(err, ErrFormat) { // the pages may still be readable
		return nil
	}
	return err
}

// saveCopy writes the whole file to out, without encryption.
func (d *Document) saveCopy(in *instance, out *bounded) error {
	from, err := d.openAgain(in)
	if err != nil {
		return err
	}
	_, err = in.owner.FPDF_SaveAsCopy(&requests.FPDF_SaveAsCopy{Document: from, FileWriter: out, Flags: requests.SaveFlagRemoveSecurity})
	_, closeErr := in.owner.FPDF_CloseDocument(&requests.FPDF_CloseDocument{Document: from})
	return errors.Join(err, closeErr)
}

// newStreamIndex indexes a file that PDFium wrote. It returns nil if the file has an unexpected form or hidden state.
func newStreamIndex(file []byte) *streamIndex {
	numbers, end := readXref(file)
	if numbers == nil {
		return nil
	}
	x := &streamIndex{objects: map[int]*savedObject{}, byLength: map[int][]*savedObject{}}
	for _, start := range slices.Backward(slices.Sorted(maps.Keys(numbers))) {
		_, body, begins := bytes.Cut(file[start:end], []byte(" obj\r\n"))
		body, ends := bytes.CutSuffix(body, []byte("\r\nendobj\r\n"))
		value, data, isStream := bytes.Cut(body, []byte("stream\r\n")) // line breaks in strings are escaped
		if !begins || !ends || hasHiddenState(value) {
			return nil
		}
		o := &savedObject{value: value, stream: bytes.TrimSuffix(data, []byte("\r\nendstream"))}
		if x.objects[numbers[start]], end = o, start; isStream {
			x.byLength[len(o.stream)] = append(x.byLength[len(o.stream)], o)
		}
	}
	return x
}

// readXref returns the numbers of a file's objects by their offsets, or nil, and the offset of the cross-reference table.
func readXref(file []byte) (numbers map[int]int, table int) {
	tail := bytes.Fields(file[max(0, len(file)-40):]) // ends with "startxref", the offset and "%%EOF"
	if len(tail) < 2 {
		return nil, 0
	}
	table, err := strconv.Atoi(string(tail[len(tail)-2]))
	if err != nil || table < 0 || table >= len(file) {
		return nil, 0
	}
	rows, ok := bytes.CutPrefix(file[table:], []byte("xref\r\n"))
	if !ok {
		return nil, 0
	}
	rows, _, _ = bytes.Cut(rows, []byte("trailer"))
	numbers, next := map[int]int{}, 0
	for row := range bytes.Lines(rows) {
		first, rest, _ := bytes.Cut(bytes.TrimSpace(row), []byte(" "))
		n, err := strconv.Atoi(string(first))
		switch {
		case err != nil || n < 0:
			return nil, 0
		case bytes.HasSuffix(rest, []byte("f")): // a free object
			next++
		case !bytes.HasSuffix(rest, []byte("n")): // a section begins with the object n
			next = n
		case n >= table:
			return nil, 0
		default:
			numbers[n] = next
			next++
		}
	}
	return numbers, table
}

// hasHiddenState reports whether an object has an entry that affects painting, and that the API does not report for the
// page objects to which it applies: optional content, patterns, default colour spaces, transfer functions or blend modes.
func hasHiddenState(object []byte) bool {
	for {
		_, rest, found := bytes.Cut(object, []byte("/"))
		end := bytes.IndexAny(rest, "/<>[]() ")
		if !found || end < 0 {
			return false
		}
		object = rest[end:]
		switch string(rest[:end]) {
		case "OC", "PatternType", "DefaultGray", "DefaultRGB", "DefaultCMYK":
			return true
		case "Properties":
			if !bytes.HasPrefix(object, []byte("<<>>")) {
				return true
			}
		case "TR", "TR2":
			if object[0] != '/' && object[0] != '>' { // not a name such as Identity, or the tag of a table row
				return true
			}
		case "BM":
			if !bytes.HasPrefix(object, []byte("/Normal")) && !bytes.HasPrefix(object, []byte("/Compatible")) {
				return true
			}
		}
	}
}

// digestStream returns the digest of the stream with the content data, including its dictionary and all objects that the
// dictionary refers to. It returns nil if there is no such stream, or if there are several that differ.
func (x *streamIndex) digestStream(data []byte) (digest []byte) {
	for _, o := range x.byLength[len(data)] {
		if !bytes.Equal(o.stream, data) {
			continue
		}
		own := x.digestObject(o, 0)
		if own == nil || digest != nil && !bytes.Equal(own, digest) {
			return nil
		}
		digest = own
	}
	return digest
}

var reference = regexp.MustCompile(` \d+ 0 R`)

// digestObject returns a digest of o that does not depend on object numbers, or nil if o has broken or circular references.
func (x *streamIndex) digestObject(o *savedObject, depth int) []byte {
	if o == nil || depth > maxReferenceDepth {
		return nil
	}
	if o.visited {
		return o.digest
	}
	o.visited = true
	complete := true
	value := sha256.Sum256(reference.ReplaceAllFunc(o.value, func(ref []byte) []byte {
		number, _ := strconv.Atoi(string(bytes.Fields(ref)[0])) // there is no object with a number that is out of range
		digest := x.digestObject(x.objects[number], depth+1)
		complete = complete && digest != nil
		return digest
	}))
	if complete {
		h := sha256.New()
		h.Write(value[:])
		h.Write(o.stream)
		o.digest = h.Sum(nil)
	}
	return o.digest
}
