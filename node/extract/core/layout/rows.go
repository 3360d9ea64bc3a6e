package layout

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Minimum vertical overlaps, as fractions of the height.
const (
	rowOverlap  = 0.5 // segments of one row; no other row can overlap more
	wordOverlap = 0.3 // words that the reader already assigned to one line
)

// segment is a run of words of one text line without a wide gap.
type segment struct {
	words []doc.Word
	box   doc.Box
}

// sameLine reports whether s and o belong to the same source line.
func (s segment) sameLine(o segment) bool { return s.words[0].Line == o.words[0].Line }

// groupIntoRows groups a page's words into rows of text. wordHeight is the typical word height in pixels. Set
// reliableLines if the words come from a PDF text layer; words from the same original line then stay together.
// Lines from OCR are only fragments.
//
// To follow the slope of a skewed page, new words are compared with the nearest words of a row, not with the whole
// row.
func groupIntoRows(words []doc.Word, wordHeight int, reliableLines bool) [][]doc.Word {
	segs := splitIntoSegments(words, wordHeight)
	slices.SortStableFunc(segs, func(a, b segment) int { return a.box[0] - b.box[0] })
	page := slopesOf(words, func(s slope) bool { return s.long < float64(slopeOver*wordHeight) })
	var rows [][]segment
	for _, s := range segs {
		x, y := middle(s.box)
		skew := page.at(y)
		best, bestOverlap, off, own := len(rows), rowOverlap, 0, false
		for i, r := range rows {
			last := r[len(r)-1]
			if s.box[0] < last.box[2]-wordHeight {
				continue
			}
			from, _ := middle(last.box)
			beside := lowered(last.box, skew, x-from)
			o := Overlap(beside, s.box)
			if reliableLines && o <= rowOverlap && last.sameLine(s) { // a text layer's line is level, whatever its letters suggest
				beside, o = last.box, Overlap(last.box, s.box)
			}
			same := reliableLines && o > rowOverlap && slices.ContainsFunc(r, s.sameLine)
			d := value.Abs(beside[1] + beside[3] - s.box[1] - s.box[3])
			if same && !own || same == own && (o > bestOverlap || o == bestOverlap && d < off) { // handwriting can span several rows
				best, bestOverlap, off, own = i, o, d, same
			}
		}
		if best == len(rows) {
			rows = append(rows, nil)
		}
		rows[best] = append(rows[best], s)
	}
	slices.SortStableFunc(rows, func(a, b []segment) int { return a[0].box[1] + a[0].box[3] - b[0].box[1] - b[0].box[3] })
	out := make([][]doc.Word, len(rows))
	all := make([]doc.Word, 0, len(words))
	for i, r := range rows {
		from := len(all)
		for _, s := range r {
			all = append(all, s.words...)
		}
		out[i] = slices.Clip(all[from:])
	}
	return mergeCentredRows(out, wordHeight)
}

// groupBySourceLine groups words by their source line, in order of first appearance. The lines may share memory with
// words.
func groupBySourceLine(words []doc.Word) (lines [][]doc.Word) {
	at := map[int]int{}
	for len(words) > 0 { // one run of words of the same line at a time; most lines are a single run
		n := 1
		for n < len(words) && words[n].Line == words[0].Line {
			n++
		}
		if i, ok := at[words[0].Line]; ok {
			lines[i] = append(lines[i], words[:n]...)
		} else {
			at[words[0].Line], lines = len(lines), append(lines, words[:n:n])
		}
		words = words[n:]
	}
	return lines
}

func leftToRight(a, b doc.Word) int { return a.Box[0] - b.Box[0] }

// splitIntoSegments splits the lines of text that words came from into segments of adjacent words. A new segment
// starts at a vertical jump, or after a gap wider than twice wordHeight.
func splitIntoSegments(words []doc.Word, wordHeight int) []segment {
	var out []segment
	blank := func(w doc.Word) bool { return strings.TrimSpace(w.Text) == "" }
	if slices.ContainsFunc(words, blank) {
		words = slices.DeleteFunc(slices.Clone(words), blank)
	}
	for _, line := range groupBySourceLine(words) {
		if !slices.IsSortedFunc(line, leftToRight) {
			line = slices.Clone(line)
			slices.SortStableFunc(line, leftToRight)
		}
		from := 0
		for i, w := range line {
			if i == 0 || w.Box[0]-out[len(out)-1].box[2] > 2*wordHeight || Overlap(line[i-1].Box, w.Box) < wordOverlap {
				out, from = append(out, segment{}), i
			}
			s := &out[len(out)-1]
			s.words, s.box = line[from:i+1:i+1], s.box.Union(w.Box)
		}
	}
	return out
}

// newRow builds a Row from words, splitting them into tokens and cells.
// wordHeight is the page's median. order is the result of cellOrder. A cell ends at each of borders, however narrow the gap.
func newRow(words []doc.Word, wordHeight int, order func(cell []doc.Word), borders []int) *Row {
	slices.SortStableFunc(words, leftToRight)
	r := &Row{Tokens: make([]Token, 0, len(words)), Starts: make([]int, 0, len(words))}
	var b strings.Builder
	var parts []Token
	end := 0 // of the current cell
	for i := range words {
		wide := i == end
		if wide {
			if end = i + countBeforeBorder(words[i:i+cellLength(words[i:], wordHeight)], borders); order != nil {
				order(words[i:end])
			}
		}
		w := words[i]
		parts = cutUnspaced(splitWord(parts[:0], w))
		for j, t := range parts {
			switch {
			case len(r.Tokens) == 0:
				r.Cells = []Span{{}}
			case wide && j == 0:
				r.Cells = append(r.Cells, Span{From: len(r.Tokens)})
				b.WriteByte('\t')
			case !t.Attached:
				b.WriteByte(' ')
			}
			t.Cell = len(r.Cells) - 1
			r.Starts = append(r.Starts, b.Len())
			b.WriteString(t.Text)
			r.Tokens = append(r.Tokens, t)
			r.Cells[t.Cell].To = len(r.Tokens)
			r.Box = r.Box.Union(t.Box)
		}
	}
	r.Text = b.String()
	return r
}

// cellLength returns how many of words, which are ordered from left to right, precede the first wide gap, or the first
// change between a printed and a handwritten number.
func cellLength(words []doc.Word, wordHeight int) int {
	n := 1
	for n < len(words) && words[n].Box[0]-words[n-1].Box[2] <= max(wordHeight, words[n].Box.H())*maxGapAfter(words[n-1].Text)/10 &&
		!isChangeOfHand(&words[n-1], &words[n]) {
		n++
	}
	return n
}

// isChangeOfHand reports whether a and b contain digits and only one of them is handwritten, so that they are not one number.
func isChangeOfHand(a, b *doc.Word) bool {
	return a.Handwritten != b.Handwritten && value.HasDigit(a.Text) && value.HasDigit(b.Text)
}

// cellOrder returns a function that puts the words of a cell of p, which are ordered by their boxes, into reading order.
// It returns nil if p has no right-to-left text.
func cellOrder(p doc.Page) func(cell []doc.Word) {
	if !direction.AnyRightToLeft(p.Words) {
		return nil
	}
	rightToLeft := direction.IsRightToLeft(p.Words)
	return func(cell []doc.Word) {
		if p.Mirrored {
			slices.Reverse(cell)
		}
		direction.Reorder(cell, func(w doc.Word) string { return w.Text }, rightToLeft)
	}
}

// maxGapAfter returns the widest gap after word that stays within a cell, in tenths of the text height. The gap is
// wider after a comma, which leaves more space in monospaced type.
func maxGapAfter(word string) int {
	if strings.HasSuffix(word, ",") {
		return 16
	}
	return 12
}

// wordWithAmount matches a word joined to an amount with a currency symbol, or to a bracketed rate: "GST(6%)".
var wordWithAmount = locale.NewPattern(`^(\p{L}{3,}?)(?:{money signs}|\p{Sc})\d[\d,.]*[.,]\d\d$|^(\p{L}{2,})\(@?\d{1,2}(?:[.,]\d+)?%\)`)

// splitWord splits a word into tokens after a colon, equals sign or hash, so that "DATE:11/01/2019" becomes a
// label and a value. It also splits before an amount with a currency symbol ("TotalRM21.85") or a bracketed rate.
// Times and ratios are not split. The tokens are appended to out.
func splitWord(out []Token, w doc.Word) []Token {
	if w.Text != "" && !strings.ContainsAny(w.Text, ":=#") && !strings.Contains(w.Text, "：") && utf8.ValidString(w.Text) && !wordWithAmount.Pattern.MatchString(w.Text) {
		return append(out, Token{Text: w.Text, Squash: value.Squash(w.Text), Box: w.Box, Conf: w.Confidence, Number: w.Number})
	}
	rs := []rune(w.Text)
	from := 0
	put := func(to int) {
		if to <= from {
			return
		}
		width := w.Box.W()
		box := doc.Box{w.Box[0] + width*from/len(rs), w.Box[1], w.Box[0] + width*to/len(rs), w.Box[3]}
		text := string(rs[from:to])
		out = append(out, Token{Text: text, Squash: value.Squash(text), Box: box, Conf: w.Confidence, Number: w.Number})
		from = to
	}
	for i := 1; i < len(rs)-1; i++ {
		letterBefore := unicode.IsLetter(rs[i-1]) || strings.ContainsRune(".)%", rs[i-1])
		colon := strings.ContainsRune(":=：", rs[i]) && !strings.HasPrefix(string(rs[i+1:min(i+3, len(rs))]), "//") // not in http://
		if colon && !value.IsDigit(rs[i+1]) || letterBefore && (colon || rs[i] == '#') {
			put(i + 1)
		}
	}
	if value.HasDigit(w.Text) {
		if m := wordWithAmount.FindStringSubmatch(string(rs[from:])); m != nil {
			put(from + len([]rune(m[1]+m[2])))
		}
	}
	put(len(rs))
	return out
}
