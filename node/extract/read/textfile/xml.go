package textfile

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/office"
)

const (
	maxXMLDepth   = 200
	maxIndent     = 20   // levels
	minAttachment = 4096 // bytes of Base64 from which an element's text counts as an embedded file
	maxEntity     = 100  // bytes of an entity's replacement text
)

var (
	entityDeclaration = regexp.MustCompile(`<!ENTITY\s+([\w.-]+)\s+(?:"([^"&]*)"|'([^'&]*)')?`)
	wordBoundary      = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)
	base64Text        = regexp.MustCompile(`^(?:[A-Za-z0-9+/]{60,}\s*)+[A-Za-z0-9+/=]*$`)
)

// xmlBlocks returns an indented outline of an XML file, with one line for each element: its name, its text and its
// attributes, written as "name: value".
func xmlBlocks(text string) ([]office.Block, error) {
	d := xml.NewDecoder(strings.NewReader(text))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil } // text is UTF-8 already
	d.Entity = declaredEntities(text)
	var o outline
	for o.out.Len()+len(o.text) <= MaxBytes && o.depth <= maxXMLDepth {
		token, err := d.Token()
		switch t := token.(type) {
		case xml.StartElement:
			o.start(t)
		case xml.CharData:
			o.text = append(o.text, t...)
		case xml.EndElement:
			o.end(t)
		}
		if errors.Is(err, io.EOF) && o.out.Len() <= maxText {
			o.flush()
			return office.Plain(o.out.String()), nil
		} else if errors.Is(err, io.EOF) {
			break
		} else if err != nil {
			return nil, fmt.Errorf("%w: %w", ErrMalformedXML, err)
		}
	}
	if o.depth > maxXMLDepth {
		return nil, office.NewNestingError(maxXMLDepth)
	}
	return nil, office.ErrTextSize
}

// declaredEntities returns the entities of HTML and those that text declares. An entity that is external, nested or
// long is not expanded: its reference stays in the text.
func declaredEntities(text string) map[string]string {
	entities, references := maps.Clone(xml.HTMLEntity), strings.Count(text, "&")
	for _, m := range entityDeclaration.FindAllStringSubmatch(text[:min(len(text), 64<<10)], -1) {
		value := m[2] + m[3]
		if value == "" || len(value) > maxEntity || len(value)*references > maxText {
			value = "&" + m[1] + ";"
		}
		entities[m[1]] = value
	}
	return entities
}

// outline writes the lines of an XML file.
type outline struct {
	out   strings.Builder
	depth int
	open  *xml.StartElement // the element whose line has yet to be written
	text  []byte            // since the last tag
	ended string            // the element with children that has just ended, or ""
}

// start begins an element. If it follows a group of another name, a line marks that group's end, because indentation
// is lost when a page is read as text.
func (o *outline) start(t xml.StartElement) {
	if o.flush(); o.ended != "" && o.ended != t.Name.Local {
		o.out.WriteString(o.indentation(o.depth) + "(end of " + labelled(o.ended, "") + ")\n")
	}
	o.open, o.depth, o.ended = &t, o.depth+1, ""
}

// end ends an element.
func (o *outline) end(t xml.EndElement) {
	if o.open == nil {
		o.ended = t.Name.Local
	}
	o.flush()
	o.depth--
}

func (o *outline) indentation(level int) string {
	return strings.Repeat("  ", min(max(level, 0), maxIndent))
}

// flush writes the open element and the text that has been read since the last tag.
func (o *outline) flush() {
	line := strings.TrimSpace(string(o.text))
	if len(line) >= minAttachment && base64Text.MatchString(line[:minAttachment/2]) {
		line = "(embedded file)"
	}
	if o.open != nil {
		line = labelled(o.open.Name.Local, line)
		for _, a := range o.open.Attr {
			if a.Name.Space != "xmlns" && a.Name.Local != "xmlns" {
				line += "    " + labelled(a.Name.Local, a.Value)
			}
		}
	}
	o.open, o.text = nil, o.text[:0]
	for part := range strings.Lines(line) {
		o.out.WriteString(o.indentation(o.depth-1) + strings.TrimSpace(part) + "\n")
	}
}

// labelled returns "name: value". The words of the name are separated, so that it matches the labels of fields.
func labelled(name, value string) string {
	name = strings.ReplaceAll(wordBoundary.ReplaceAllString(name, "$1 $2"), "_", " ")
	if value == "" {
		return name
	}
	return name + ": " + value
}
