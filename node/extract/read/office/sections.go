package office

import (
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

// section is a run of pages with the same page style.
type section struct {
	// margins returns the header and the footer of the section's page with the 0-based index and the page number.
	// Either may be nil.
	margins     func(index, number int) [2]*markup.Node
	firstNumber int // of its first page; 0 continues the numbering
}

// pageFramer adds the headers and footers in use to the pages that a file states. Text that overflows such a page
// gets each different header and footer once, so that they do not interrupt its tables.
type pageFramer struct {
	convert func(margin *markup.Node) []Block
	number  int // of the page whose margins are being converted, or 0
	size    expansion
}

// pageNumber returns the text of a page number field whose stored result is given.
func (f *pageFramer) pageNumber(stored string) string {
	if f.number == 0 {
		return stored
	}
	return strconv.Itoa(f.number)
}

// frame returns body with headers and footers. current is the section that is in force at the start.
func (f *pageFramer) frame(body []Block, current *section) (out []Block, err error) {
	if !f.size.addBlocks(body) {
		return nil, errExpansion
	}
	var previous *section
	index, number := 0, 1
	for isLast := false; !isLast; {
		end, own, isEmpty := 0, current, true
		for ; end < len(body) && !body[end].breaksPage; end++ {
			if body[end].section != nil {
				current = body[end].section
			}
			if isEmpty {
				own, isEmpty = current, Empty(body[end:end+1])
			}
		}
		content := body[:end]
		isLast, body = end == len(body), body[min(end+1, len(body)):]
		if isEmpty && (!isLast || len(out) > 0) {
			continue
		}
		if own != previous {
			if index, previous = 0, own; own.firstNumber > 0 {
				number = own.firstNumber
			}
		}
		shown := [][2]*markup.Node{own.margins(index, number)}
		later := [][2]*markup.Node{current.margins(index+1, number+1), current.margins(index+2, number+2)}
		if (later[0] != shown[0] || later[1] != shown[0]) && mayOverflow(content) {
			shown = append(shown, later...)
		}
		if len(out) > 0 {
			out = append(out, pageBreak())
		}
		out = append(out, slices.Concat(f.convertMargins(shown, 0, number), content, f.convertMargins(shown, 1, number))...)
		if index, number = index+1, number+1; f.size.exceeded() {
			return nil, errExpansion
		}
	}
	return moveBackdrops(out), nil
}

// convertMargins returns the different headers (side 0) or footers (side 1) of the pages from the given number on.
func (f *pageFramer) convertMargins(pages [][2]*markup.Node, side, number int) (out []Block) {
	var nodes []*markup.Node
	var texts []string
	f.number = number
	for _, page := range pages {
		n := page[side]
		if n == nil || slices.Contains(nodes, n) || !f.size.add(measureNode(n)) {
			continue
		}
		blocks := f.convert(n)
		if !f.size.addBlocks(blocks) {
			return nil
		}
		text := cellText(Cell{Blocks: blocks})
		if nodes = append(nodes, n); !Empty(blocks) && !slices.Contains(texts, text) {
			out, texts = append(out, blocks...), append(texts, text)
		}
	}
	return out
}

// measureNode returns the work of converting n: the number of its elements and of its bytes of text.
func measureNode(n *markup.Node) int {
	size := 1 + len(n.Text) + len(n.Tail)
	for _, k := range n.Kids {
		size += measureNode(k)
	}
	return size
}

// mayOverflow reports whether blocks may need several pages in their own application, whose layout is less dense.
func mayOverflow(blocks []Block) bool {
	_, height := new(layout).placeBlocks(blocks, margin, paperWidth-margin, 0, 0)
	return height > paperHeight/2 || slices.ContainsFunc(blocks, func(b Block) bool { return b.overflows })
}

// moveBackdrops moves stationery that would push the text off its page to the end of blocks, once for each image.
func moveBackdrops(blocks []Block) []Block {
	var backdrops []Block
	seen := map[string]bool{}
	blocks = slices.DeleteFunc(blocks, func(b Block) bool {
		isTall := b.picture != nil && b.picture.IsBackdrop && b.picture.Height > paperHeight/3
		if isTall && !seen[b.picture.part] {
			backdrops, seen[b.picture.part] = append(backdrops, b), true
		}
		return isTall
	})
	return append(blocks, backdrops...)
}
