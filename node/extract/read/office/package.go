package office

import (
	"archive/zip"
	"bytes"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"math"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// An Office document is a package of parts with arbitrary names. Only its relationships identify the body, a sheet
// or a page header. For example, Word for the web names the body document2.xml.

// MaxUnpacked is the maximum number of bytes unpacked from one Office document.
const MaxUnpacked = 1 << 30

// officePackage is an open Office ZIP package and its read limits.
type officePackage struct {
	z            *zip.Reader
	parts        map[string]*zip.File // by partName
	bytesLeft    uint64               // bytes that may still be unpacked
	maxPartBytes uint64               // maximum size of one part
	limits       markup.Limits        // XML limits for one part
	// maxSharedText limits the bytes of a workbook's shared strings. maxToken, unless it is 0, limits those of one text.
	maxSharedText, maxToken int

	pictures map[*zip.File]Picture // the images that have been measured
}

func newOfficePackage(z *zip.Reader) *officePackage {
	p := &officePackage{z: z, parts: map[string]*zip.File{}, bytesLeft: MaxUnpacked, maxPartBytes: maxPartBytes, limits: markup.Limits{Elements: maxElements, Depth: maxXMLDepth, Text: maxText}}
	p.pictures, p.maxSharedText = map[*zip.File]Picture{}, MaxUnpacked
	var declared uint64
	for _, f := range slices.Backward(z.File) { // the first of two entries with the same name wins
		p.parts[partName(f)] = f
		declared += min(f.UncompressedSize64, MaxUnpacked+1)
	}
	if declared > MaxUnpacked {
		p.bytesLeft = 0 // the first part is then refused, before anything is inflated
	}
	return p
}

// newDataPackage is like newOfficePackage, with the size limits for sheets that are read as data.
func newDataPackage(z *zip.Reader) *officePackage {
	p := newOfficePackage(z)
	p.maxPartBytes, p.limits.Elements, p.limits.Text = MaxUnpacked, MaxUnpacked, MaxUnpacked
	p.maxToken = maxText
	return p
}

// partName returns the normalised name of a part: lower case, with forward slashes and no leading slash.
func partName(f *zip.File) string {
	return strings.TrimPrefix(strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/")), "/")
}

// decodePart calls read with an XML decoder for the named part. A missing part is not an error.
func (p *officePackage) decodePart(name string, read func(*xml.Decoder) error) error {
	f := p.parts[strings.ToLower(name)]
	if f == nil {
		return nil
	}
	if f.UncompressedSize64 > p.maxPartBytes { // the ZIP reader enforces this size
		return NewSizeError(p.maxPartBytes)
	}
	if f.UncompressedSize64 > p.bytesLeft {
		return NewSizeError(MaxUnpacked)
	}
	p.bytesLeft -= f.UncompressedSize64
	rc, err := f.Open()
	if err == nil {
		defer rc.Close()
		err = read(xml.NewDecoder(&tokenLimiter{r: rc, limit: p.maxToken}))
	}
	switch {
	case errors.Is(err, markup.ErrDepth):
		return NewNestingError(maxXMLDepth)
	case errors.Is(err, markup.ErrText):
		return ErrTextSize
	case errors.Is(err, markup.ErrLimits):
		return errElements
	case errors.Is(err, ErrLarge):
		return err
	case err != nil:
		return fmt.Errorf("%w: %s: %w", ErrDamaged, name, err)
	}
	return nil
}

// tokenLimiter fails when XML has more than limit bytes between two tags, because a decoder holds each text whole.
type tokenLimiter struct {
	r           io.Reader
	limit, size int
}

func (t *tokenLimiter) Read(b []byte) (int, error) {
	n, err := t.r.Read(b)
	if bytes.IndexByte(b[:n], '<') >= 0 {
		t.size = 0
	} else if t.size += n; t.limit > 0 && t.size > t.limit {
		return 0, ErrTextSize
	}
	return n, err
}

// parsePart parses the named part into an XML tree. It returns nil if the part is missing.
func (p *officePackage) parsePart(name string) (*markup.Node, error) {
	return p.streamPart(name, "", nil)
}

// streamPart parses a large XML file in an Office ZIP package without keeping all of it in memory. name is the
// file's path in the package. Each XML element whose tag equals element is passed to visit and then discarded.
// rest is the remaining XML tree, or nil if the file is missing.
func (p *officePackage) streamPart(name, element string, visit func(*markup.Node) error) (rest *markup.Node, err error) {
	err = p.decodePart(name, func(d *xml.Decoder) (err error) {
		rest, err = markup.Stream(d, p.limits, element, visit)
		return err
	})
	return rest, err
}

// rootElement returns the name of a part's root element, or "" if the part is not XML.
func (p *officePackage) rootElement(name string) (root string) {
	_ = p.decodePart(name, func(d *xml.Decoder) error { // an unreadable part has no root
		for {
			t, err := d.Token()
			if t, ok := t.(xml.StartElement); ok || err != nil {
				root = t.Name.Local
				return err
			}
		}
	})
	return root
}

// relation is an Office package relationship: a typed link from one part to another.
type relation struct{ id, kind, target string }

// relations returns the links from one file (a part) in an Office ZIP package to other files in the package, in
// order. part is the file's path. An empty path returns the links of the package itself.
func (p *officePackage) relations(part string) (out []relation, err error) {
	dir, name := path.Split(part)
	t, err := p.parsePart(dir + "_rels/" + name + ".rels")
	for r := range t.At("Relationships/Relationship") {
		target := strings.ReplaceAll(r.Attr("Target"), `\`, "/")
		if plain, err := url.PathUnescape(target); err == nil {
			target = plain
		}
		if !strings.HasPrefix(target, "/") {
			target = path.Join("/", dir, target)
		}
		if r.Attr("TargetMode") != "External" { // the type is a URI with two standard variants that end alike
			out = append(out, relation{r.Attr("Id"), path.Base(r.Attr("Type")), strings.TrimPrefix(path.Clean(target), "/")})
		}
	}
	return out, err
}

// relatedPart returns the target of the first relationship of the given kind, or fallback if there is none.
func relatedPart(all []relation, kind, fallback string) string {
	for _, r := range all {
		if r.kind == kind {
			return r.target
		}
	}
	return fallback
}

// mainPart returns the name of the package's main document part, or fallback if the package declares none.
func (p *officePackage) mainPart(fallback string) string {
	all, _ := p.relations("") // damaged relationships are ignored
	return relatedPart(all, "officeDocument", fallback)
}

// readMainPart parses the main document part and returns it with its relationships. fallback is the part's name if
// the package declares none.
func (p *officePackage) readMainPart(fallback string) (*markup.Node, []relation, error) {
	main := p.mainPart(fallback)
	body, err := p.parsePart(main)
	if err != nil {
		return nil, nil, err
	}
	links, err := p.relations(main)
	return body, links, err
}

// parseLength parses a width, position or font size. It reports false for NaN and for magnitudes with which the
// layout's arithmetic would overflow.
func parseLength(s string) (float64, bool) {
	x, err := strconv.ParseFloat(s, 64)
	return x, err == nil && (x == 0 || math.Abs(x) > 1e-9 && math.Abs(x) < 1e12)
}

// isTrue reports whether value is an Office XML boolean that means true.
func isTrue(value string) bool { return value == "1" || value == "true" || value == "on" }
