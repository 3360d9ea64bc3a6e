package structure

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
)

// arrangeStated returns the blocks that the file states, with the words of the page that lie in each cell.
func arrangeStated(page doc.Page) (blocks []Block) {
	byHeight := make([]int, len(page.Words))
	for i := range byHeight {
		byHeight[i] = i
	}
	slices.SortStableFunc(byHeight, func(a, b int) int { return centreY(page.Words[a].Box) - centreY(page.Words[b].Box) })
	for _, stated := range page.Blocks {
		width := 0
		for _, row := range stated.Rows {
			width = max(width, len(row))
		}
		if width == 0 {
			continue
		}
		rows := make([][]Cell, len(stated.Rows))
		for i, row := range stated.Rows {
			rows[i] = make([]Cell, width)
			for k, c := range row {
				rows[i][k] = statedCell(c, wordsIn(c.Box, page.Words, byHeight), stated.Marker)
			}
		}
		b := newBlock(stated.Kind, rows)
		b.Level, b.Marker, b.HeaderRows = stated.Level, cleanText(stated.Marker), min(stated.HeaderRows, len(rows))
		if b.Kind == doc.BlockTable && b.HeaderRows == 0 && !stated.Continued && isHeader(rows[0]) {
			b.HeaderRows = 1
		}
		b.Continued, b.Stated, b.origin.stated = stated.Continued, true, &stated
		b.continuesRow = stated.ContinuesRow
		blocks = append(blocks, b)
	}
	return blocks
}

// wordsIn returns the words whose centre is in box, in the order of the page. byHeight holds the indexes of words from top
// to bottom.
func wordsIn(box doc.Box, words []doc.Word, byHeight []int) (inside []doc.Word) {
	at, _ := slices.BinarySearchFunc(byHeight, box[1], func(i, y int) int { return cmp.Compare(centreY(words[i].Box), y) })
	var indexes []int
	for ; at < len(byHeight) && centreY(words[byHeight[at]].Box) < box[3]; at++ {
		if holdsCentre(box, words[byHeight[at]].Box) {
			indexes = append(indexes, byHeight[at])
		}
	}
	slices.Sort(indexes)
	for _, i := range indexes {
		inside = append(inside, words[i])
	}
	return inside
}

func statedCell(stated doc.BlockCell, words []doc.Word, marker string) Cell {
	c := Cell{Text: cleanText(stated.Text), Columns: stated.Columns, Rows: stated.Rows}
	c.Lines = split(words, func(a, b doc.Word) bool { return a.Line != b.Line })
	for _, w := range words {
		c.Box = c.Box.Union(w.Box)
	}
	if slices.ContainsFunc(words, func(w doc.Word) bool { return w.Style&doc.StyleStruck != 0 }) {
		for _, part := range strings.Fields(marker) {
			if len(words) > 0 && words[0].Text == part {
				words = words[1:]
			}
		}
		c.insertStruck(words)
	}
	return c
}

// insertStruck adds the struck-out ones of words to the cell's text, which the file's reader left them out of.
func (c *Cell) insertStruck(words []doc.Word) {
	const reach = 16 // bytes by which the text may be ahead of the words
	var out textBuilder
	rest := c.Text
	for _, w := range words {
		blanks := len(rest) - len(strings.TrimLeftFunc(rest, unicode.IsSpace))
		if w.Style&doc.StyleStruck != 0 {
			out.addWord(cmp.Or(rest[:blanks], " "[:min(out.Len(), 1)]), w)
			if rest = rest[blanks:]; rest != "" {
				rest = " " + rest
			}
			continue
		}
		if w.Style&doc.StyleRaised != 0 && !strings.HasPrefix(strings.TrimLeft(rest, " .,"), w.Text) {
			w.Text = layout.Superscript(w.Text)
		}
		if at := strings.Index(rest[:min(len(rest), blanks+len(w.Text)+reach)], w.Text); at >= 0 {
			out.WriteString(rest[:at+len(w.Text)])
			rest = rest[at+len(w.Text):]
		}
	}
	c.Text, c.Struck = out.String()+rest, out.struck
}

// cleanText returns text in valid UTF-8, without control characters other than tabs and line feeds.
func cleanText(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && r != '\n' && r != '\t' {
			return ' '
		}
		return r
	}, strings.ReplaceAll(strings.ToValidUTF8(text, "\ufffd"), "\r\n", "\n"))
}
