package flow

import (
	"archive/zip"
	"encoding/xml"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/markup"
)

// An Office document is a package of parts whose names are free: only its relations say which part
// is the text, a sheet, or the head of a page. Word in the browser calls its text document2.xml.

// MaxUnpacked bounds what is unpacked of one package, in bytes.
const MaxUnpacked = 1 << 30

// pack is an open package with what may be read of it.
type pack struct {
	z      *zip.Reader
	parts  map[string]*zip.File // by partName
	left   uint64               // bytes that may still be unpacked
	most   uint64               // bytes of one part
	limits markup.Limits        // of one part
}

func newPack(z *zip.Reader) *pack {
	p := &pack{z: z, parts: map[string]*zip.File{}, left: MaxUnpacked, most: 64 << 20, limits: markup.Limits{Elements: 1_000_000, Depth: 500, Text: maxText}}
	for _, f := range slices.Backward(z.File) { // of two with one name the first counts
		p.parts[partName(f)] = f
	}
	return p
}

// partName gives the name of a part, as all programs mean it.
func partName(f *zip.File) string {
	return strings.TrimPrefix(strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/")), "/")
}

// decode hands the XML of a part to read. A part that is not there is no error.
func (p *pack) decode(name string, read func(*xml.Decoder) error) error {
	f := p.parts[strings.ToLower(name)]
	if f == nil {
		return nil
	}
	if f.UncompressedSize64 > min(p.most, p.left) { // a ZIP reader gives no more than that
		return ErrLarge
	}
	p.left -= f.UncompressedSize64
	rc, err := f.Open()
	if err == nil {
		defer rc.Close()
		err = read(xml.NewDecoder(rc))
	}
	switch {
	case errors.Is(err, markup.ErrLimits):
		return ErrLarge
	case err != nil:
		return fmt.Errorf("%w: %s: %w", ErrDamaged, name, err)
	}
	return nil
}

// tree reads a part as a tree; nil when there is none.
func (p *pack) tree(name string) (*markup.Node, error) { return p.stream(name, "", nil) }

// stream is tree without the elements of one name, which are handed to see.
func (p *pack) stream(name, element string, see func(*markup.Node) error) (rest *markup.Node, err error) {
	err = p.decode(name, func(d *xml.Decoder) (err error) {
		rest, err = markup.Stream(d, p.limits, element, see)
		return err
	})
	return rest, err
}

// rootOf names the outermost element of a part, "" when it is no XML.
func (p *pack) rootOf(name string) (root string) {
	_ = p.decode(name, func(d *xml.Decoder) error { // what cannot be read has none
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

// relation leads from one part to another.
type relation struct{ id, kind, target string }

// relations gives where a part leads, in their order; "" stands for the package itself.
func (p *pack) relations(from string) (out []relation, err error) {
	dir, name := path.Split(from)
	t, err := p.tree(dir + "_rels/" + name + ".rels")
	for r := range t.At("Relationships/Relationship") {
		target := strings.ReplaceAll(r.Attr("Target"), `\`, "/")
		if plain, err := url.PathUnescape(target); err == nil {
			target = plain
		}
		if !strings.HasPrefix(target, "/") {
			target = path.Join("/", dir, target)
		}
		if r.Attr("TargetMode") != "External" { // the type is an address, of which the standard has two; both end alike
			out = append(out, relation{r.Attr("Id"), path.Base(r.Attr("Type")), strings.TrimPrefix(path.Clean(target), "/")})
		}
	}
	return out, err
}

// related gives the first part of a kind that another one leads to, or the usual name where it has
// no relations.
func related(all []relation, kind, usual string) string {
	for _, r := range all {
		if r.kind == kind {
			return r.target
		}
	}
	return usual
}

// main names the part that a package is about; usual where it does not say.
func (p *pack) main(usual string) string {
	all, _ := p.relations("") // damaged ones say nothing
	return related(all, "officeDocument", usual)
}

// open reads the part that a package is about, and where it leads.
func (p *pack) open(usual string) (*markup.Node, []relation, error) {
	main := p.main(usual)
	body, err := p.tree(main)
	if err != nil {
		return nil, nil, err
	}
	links, err := p.relations(main)
	return body, links, err
}

// on says whether an attribute, or an element of Word that has a value, says yes.
func on(value string) bool { return value == "1" || value == "true" || value == "on" }
