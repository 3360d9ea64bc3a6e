package office

import (
	"strings"

	"golang.org/x/net/html"
)

// expansion is the size of a document's content with every repetition counted, in bytes of text plus elementSize
// for each block, row and cell. Repeat counts and shared strings let a small file describe any amount of content,
// so the limits on the file's XML do not bound it.
type expansion int

const (
	maxExpansion = 4 * maxText
	elementSize  = 4
)

func (e *expansion) exceeded() bool { return *e > maxExpansion }

// add increases e by n and reports whether e is still within the limit.
func (e *expansion) add(n int) bool {
	*e += expansion(n)
	return !e.exceeded()
}

// addBlocks adds the size of blocks to e. It stops and returns false as soon as e exceeds the limit.
func (e *expansion) addBlocks(blocks []Block) bool {
	for _, b := range blocks {
		if !e.add(elementSize + len(b.Text) + len(b.Marker)) {
			return false
		}
		for _, row := range b.Rows {
			if !e.add(elementSize * (1 + len(row))) {
				return false
			}
			for _, c := range row {
				if !e.addBlocks(c.Blocks) {
					return false
				}
			}
		}
	}
	return true
}

// Limits on the copies of unclosed formatting elements that the HTML parser makes.
const (
	maxReopenedBytes = 256 << 20
	nodeBytes        = 112 // size of an html.Node
	attributeBytes   = 48  // size of an html.Attribute
	maxIdenticalTags = 3   // the parser reopens no more identical elements than this
)

// formattingElements are the elements that an HTML parser reopens in each later paragraph until they are closed.
// The element "a" is omitted, because only one can be open.
var formattingElements = map[string]bool{
	"b": true, "big": true, "code": true, "em": true, "font": true, "i": true, "nobr": true,
	"s": true, "small": true, "strike": true, "strong": true, "tt": true, "u": true,
}

var errReopened = NewLimitError("unclosed HTML formatting would take more than %d MB of memory: save the document as PDF", maxReopenedBytes>>20)

// checkHTMLSize returns an error if s has too many elements, or if parsing s would copy unclosed formatting elements
// beyond an estimated maxReopenedBytes. The number of copies is the product of such elements and later paragraphs, and
// the parser has no limit for it.
func checkHTMLSize(s string, maxElements int) error {
	type openTag struct {
		source string
		bytes  int // of one copy
	}
	open, identical := map[string][]openTag{}, map[string]int{}
	perCopy, total, elements := 0, 0, 0
	for z := html.NewTokenizer(strings.NewReader(s)); total <= maxReopenedBytes; {
		kind := z.Next()
		if kind == html.ErrorToken {
			return nil
		}
		if kind != html.TextToken && kind != html.EndTagToken {
			if elements++; elements > maxElements {
				return newElementsError(maxElements)
			}
		}
		switch t := z.Token(); {
		case kind == html.TextToken || !formattingElements[t.Data]:
			total += perCopy
		case kind == html.StartTagToken || kind == html.SelfClosingTagToken:
			tag := openTag{source: t.String()}
			if identical[tag.source]++; identical[tag.source] <= maxIdenticalTags {
				tag.bytes = nodeBytes + attributeBytes*len(t.Attr)
			}
			open[t.Data], perCopy = append(open[t.Data], tag), perCopy+tag.bytes
		case kind == html.EndTagToken && len(open[t.Data]) > 0:
			last := len(open[t.Data]) - 1
			tag := open[t.Data][last]
			identical[tag.source]--
			open[t.Data], perCopy = open[t.Data][:last], perCopy-tag.bytes
		}
	}
	return errReopened
}
