package office

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// maxNamedParts limits the omitted parts and the watermarks of a document.
const maxNamedParts = 20

// Names of omitted parts that several formats have.
const (
	omittedImage    = "an image"
	omittedObject   = "an embedded object"
	omittedDocument = "an inserted document"
	omittedContent  = "content of an unknown kind"
)

// omit records visible content that is not read. name is a noun phrase, such as "a chart".
func (d *Document) omit(name string) { d.Omitted = appendDistinct(d.Omitted, name) }

// addWatermark records text that is displayed across the pages.
func (d *Document) addWatermark(text string) {
	d.Watermarks = appendDistinct(d.Watermarks, strings.Join(strings.Fields(text), " "))
}

func appendDistinct(list []string, text string) []string {
	if text == "" || len(list) >= maxNamedParts || slices.Contains(list, text) {
		return list
	}
	return append(list, text)
}

// Omissions returns the names of all visible content that Blocks lacks, including symbols without a known meaning.
func (d *Document) Omissions() []string {
	names := slices.Clone(d.Omitted)
	if new(expansion).addBlocks(d.Blocks) && hasUnknownSymbol(d.Blocks) {
		names = append(names, "a symbol beside a number")
	}
	return names
}

// pageBreak returns a block after which a new page begins, unless the page is empty. It has no effect in a table.
func pageBreak() Block { return Block{breaksPage: true} }

// findDescendant returns the first element below n that has one of the names, or nil.
func findDescendant(n *markup.Node, names ...string) *markup.Node {
	for k := range n.At("*") {
		if slices.Contains(names, k.Name) {
			return k
		}
		if found := findDescendant(k, names...); found != nil {
			return found
		}
	}
	return nil
}

// ShowWatermarks paints texts in the top margin of the page, where they cover no words.
func (p *Page) ShowWatermarks(texts []string) {
	const size = 20
	if len(texts) > 0 {
		p.bullets = append(p.bullets, newWord(&Block{Size: size}, strings.Join(texts, "  "), margin, margin-size/2))
	}
}
