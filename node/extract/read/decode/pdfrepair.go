package decode

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"regexp"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// maxRepairPDFBytes is the size of the largest damaged PDF for which a repair is attempted.
const maxRepairPDFBytes = 64 << 20

const (
	maxRepairObjects = 1 << 20     // objects that a repair keeps track of
	maxObjectNumber  = 999_999_999 // as in objectHead
)

// openDocument opens a PDF. If PDFium rejects the file because its header, page tree or trailer is missing, the
// PDF is rebuilt from its intact objects and repaired is true.
func openDocument(ctx context.Context, in Input, engine PDF) (d PDFDocument, repaired bool, err error) {
	d, err = engine.Open(ctx, in.R, in.Size, in.Password)
	if err == nil && d.NumPages() > 0 || ctx.Err() != nil || in.Size > maxRepairPDFBytes {
		return d, false, err
	}
	if reason := doc.DetailOf(explain(ctx, err)); err != nil && reason != doc.DetailDamaged {
		return nil, false, err
	}
	b := make([]byte, in.Size)
	if n, readErr := in.R.ReadAt(b, 0); n < len(b) {
		return d, false, errors.Join(err, readErr)
	}
	rebuilt, found := repairPDF(b)
	if !found {
		return d, false, err
	}
	reopened, openErr := engine.Open(ctx, bytes.NewReader(rebuilt), int64(len(rebuilt)), in.Password)
	if openErr != nil {
		return d, false, cmp.Or(err, openErr)
	}
	if err == nil { // the original opened, but had no pages
		err = d.Close()
		return reopened, true, err
	}
	return reopened, true, nil
}

var (
	objectHead  = regexp.MustCompile(`(?:^|[\r\n \t])(\d{1,9})[ \t\r\n]+(\d{1,5})[ \t\r\n]+obj\b`)
	isPage      = regexp.MustCompile(`/Type\s*/Page\b`)
	isObjects   = regexp.MustCompile(`/Type\s*/ObjStm\b`)
	isTable     = regexp.MustCompile(`/Type\s*/XRef\b`)
	firstObject = regexp.MustCompile(`/First\s+(\d+)`)
	reference   = regexp.MustCompile(`(\d+)\s+\d+\s+R`)
	kidsOf      = regexp.MustCompile(`/Kids\s*\[([^\]]*)\]`)
	encrypted   = regexp.MustCompile(`/Encrypt\s+(\d+\s+\d+\s+R)`)
	identifier  = regexp.MustCompile(`/ID\s*\[\s*(?:<[0-9A-Fa-f]*>\s*){2}\]`)
)

// pdfObject is an indirect object of a damaged PDF, without its "obj" and "endobj" markers.
type pdfObject struct {
	number int
	body   []byte
}

// repairPDF rebuilds a PDF from the page objects that remain in b. It scans the file sequentially and ignores the
// cross-reference tables. found is false if no page remains.
func repairPDF(b []byte) (rebuilt []byte, found bool) {
	objects := map[int]pdfObject{}
	budget := int64(maxRepairPDFBytes) // total budget for decompressed bytes
	heads := objectHead.FindAllSubmatchIndex(b, maxRepairObjects)
	for i, h := range heads {
		end := len(b)
		if i+1 < len(heads) {
			end = heads[i+1][0]
		}
		number, _ := strconv.Atoi(string(b[h[2]:h[3]]))
		body := b[h[1]:end]
		if at := bytes.LastIndex(body, []byte("endobj")); at >= 0 {
			body = body[:at]
		} else if bytes.Contains(body, []byte("stream")) && !bytes.Contains(body, []byte("endstream")) {
			body = append(bytes.Clone(body), "\nendstream"...)
		}
		if dict := beforeStream(body); isObjects.Match(dict) {
			for _, o := range parseObjectStream(dict, body, &budget) {
				if _, known := objects[o.number]; !known && len(objects) < maxRepairObjects {
					objects[o.number] = o
				}
			}
		} else if !isTable.Match(dict) {
			objects[number] = pdfObject{number, body}
		}
	}
	pages := findPageObjects(objects)
	if len(pages) == 0 {
		return nil, false
	}
	return serializePDF(objects, pages, b), true
}

// beforeStream returns the part of an object's body before the "stream" keyword, that is, its dictionary.
func beforeStream(body []byte) []byte {
	if i := bytes.Index(body, []byte("stream")); i >= 0 {
		return body[:i]
	}
	return body
}

// parseObjectStream returns the PDF objects stored in a compressed object stream. dict is the stream's dictionary,
// and body holds its data. A damaged stream yields the objects that can still be decompressed. At most *budget
// bytes are read, and *budget is reduced by that number.
func parseObjectStream(dict, body []byte, budget *int64) (out []pdfObject) {
	m := firstObject.FindSubmatch(dict)
	start := bytes.Index(body, []byte("stream"))
	if m == nil || start < 0 {
		return nil
	}
	z, err := zlib.NewReader(bytes.NewReader(bytes.TrimLeft(body[start+len("stream"):], "\r\n")))
	if err != nil {
		return nil
	}
	raw, _ := io.ReadAll(io.LimitReader(z, *budget)) // partial data is still useful
	*budget -= int64(len(raw))
	first, _ := strconv.Atoi(string(m[1]))
	if first > len(raw) {
		return nil
	}
	var table []int
	for f := range bytes.FieldsSeq(raw[:first]) {
		n, err := strconv.Atoi(string(f))
		if err != nil || n < 0 || n > maxObjectNumber || len(table) == 2*maxRepairObjects {
			return out
		}
		table = append(table, n)
	}
	end := first // of the previous object; overlapping objects would multiply the size of the result
	for i := 0; i+1 < len(table); i += 2 {
		from, to := first+table[i+1], len(raw)
		if i+3 < len(table) {
			to = min(to, first+table[i+3])
		}
		if end <= from && from < to {
			out, end = append(out, pdfObject{table[i], raw[from:to]}), to
		}
	}
	return out
}

// findPageObjects returns the object numbers of the pages of a damaged PDF. objects holds the PDF's surviving
// objects by number. Pages are ordered as in the surviving parts of the page tree (the /Kids arrays), and
// otherwise by object number.
func findPageObjects(objects map[int]pdfObject) (pages []int) {
	place := map[int]int{}
	var lists []pdfObject
	for _, o := range objects {
		dict := beforeStream(o.body)
		if isPage.Match(dict) {
			pages = append(pages, o.number)
		} else if kidsOf.Match(dict) {
			lists = append(lists, o)
		}
	}
	slices.SortFunc(lists, func(a, b pdfObject) int { return cmp.Compare(a.number, b.number) })
	for _, o := range lists {
		for _, r := range reference.FindAllSubmatch(kidsOf.FindSubmatch(o.body)[1], maxRepairObjects) {
			n, _ := strconv.Atoi(string(r[1]))
			place[n] = len(place) + 1
		}
	}
	at := func(n int) int { return cmp.Or(place[n], math.MaxInt) }
	slices.SortFunc(pages, func(a, b int) int { return cmp.Or(cmp.Compare(at(a), at(b)), cmp.Compare(a, b)) })
	return pages
}

// serializePDF writes a new PDF file from the objects recovered from a damaged one. objects is keyed by object
// number, and pages lists the object numbers of the pages in order. The encryption entry and file ID are copied
// from old, the damaged file.
func serializePDF(objects map[int]pdfObject, pages []int, old []byte) []byte {
	var out bytes.Buffer
	out.WriteString("%PDF-1.7\n")
	numbers := make([]int, 0, len(objects))
	for n := range objects {
		numbers = append(numbers, n)
	}
	slices.Sort(numbers)
	root := numbers[len(numbers)-1] + 1
	var table bytes.Buffer
	put := func(n int, body []byte) {
		fmt.Fprintf(&table, "%d 1\n%010d 00000 n \n", n, out.Len())
		fmt.Fprintf(&out, "%d 0 obj\n%s\nendobj\n", n, body)
	}
	for _, n := range numbers {
		put(n, objects[n].body)
	}
	var kids bytes.Buffer
	for _, n := range pages {
		fmt.Fprintf(&kids, "%d 0 R ", n)
	}
	put(root, fmt.Appendf(nil, "<</Type /Catalog /Pages %d 0 R>>", root+1))
	put(root+1, fmt.Appendf(nil, "<</Type /Pages /Count %d /Kids [%s]>>", len(pages), kids.Bytes()))
	at := out.Len()
	fmt.Fprintf(&out, "xref\n0 1\n0000000000 65535 f \n%strailer\n<</Size %d /Root %d 0 R", table.Bytes(), root+2, root)
	if m := encrypted.FindSubmatch(old); m != nil {
		fmt.Fprintf(&out, " /Encrypt %s %s", m[1], identifier.Find(old))
	}
	fmt.Fprintf(&out, ">>\nstartxref\n%d\n%%%%EOF\n", at)
	return out.Bytes()
}
