package items

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

var (
	codeForm     = pattern.New(`^[\p{Lu}\d][\p{Lu}\d./\-]+$`)
	codeThenText = pattern.New(`^(?:([A-Z0-9][A-Z0-9_./\-]*\d[A-Z0-9_./\-]*)\s+[-–]\s+|\[([\p{L}\d][\p{L}\d_./\-]{1,24})\]\s*)(.+)$`)
	keyedCode    = locale.NewPattern(`(?i)^\(?(?:{goods-}\.?[- ]?(?:{-numbers}|#)|{item codes})\.?\s?[:.#]?\s*([\p{L}\d][\p{L}\d./\-]*\d[\p{L}\d./\-]*)\)?$`)
)

// longWord is the length at which a word fills a narrow column. It is also the maximum length of an article code
// without digits.
const longWord = 12

// isArticleCode reports whether s looks like an article number, which need not contain digits: "FREIGHT".
func isArticleCode(s string) bool {
	return codeForm.MatchString(s) && (value.HasDigit(s) || utf8.RuneCountInString(s) <= longWord)
}

// splitArticle separates an article number from a description that was read as one piece with it: "1080-2 Shoulder
// bag, grey". It updates byColumn, a line item's text by column name, in place.
func splitArticle(byColumn map[string][]layout.Piece) {
	for i, p := range byColumn["article_no"] {
		t := p.Row.Tokens[p.At.From]
		beside := slices.ContainsFunc(byColumn["description"], func(d layout.Piece) bool { return d.Row == p.Row })
		if p.At.To-p.At.From < 3 || !value.HasDigit(t.Text) && (beside || !isArticleCode(t.Text)) || keyThenValue.MatchString(p.Text) || locale.Has("trade numbers", p.Text) {
			continue
		}
		first, rest := splitPiece(p, 1)
		if value.HasLetters(rest.Text, 6) {
			byColumn["article_no"][i], byColumn["description"] = first, append([]layout.Piece{rest}, byColumn["description"]...)
		}
	}
}

// splitPiece splits p after its first n words.
func splitPiece(p layout.Piece, n int) (first, rest layout.Piece) {
	at := min(p.At.From+n, p.At.To)
	return grid.Piece(p.Row, p.At.From, at), grid.Piece(p.Row, at, p.At.To)
}

// addArticleNumber adds the article number to the line item being built. pieces is the item's text in the article
// number column, which may hold several numbers. A number labelled as the seller's is preferred, then an
// unlabelled one, then any other, such as the customer's. Barcode numbers (GTINs) are skipped.
func (m *rowBuilder) addArticleNumber(pieces []layout.Piece) {
	var best layout.Piece
	val, bestRank := "", 0
	for i := 0; i < len(pieces); i++ {
		p, rank := pieces[i], 2
		key, text, ok := splitKey(p.Text)
		if ok {
			rank = 1
			if locale.Has("own codes", key) {
				rank = 3
			}
			if text == "" && i+1 < len(pieces) && !keyThenValue.MatchString(pieces[i+1].Text) {
				i++
				p, text = pieces[i], pieces[i].Text
			}
		}
		if locale.Has("trade numbers", pieces[i].Text) || i+1 < len(pieces) && locale.Has("trade numbers", pieces[i+1].Text) && strings.HasPrefix(pieces[i+1].Text, "(") {
			continue
		}
		number := value.HasDigit(text) && len(text) > 1 && !strings.HasSuffix(text, "%") || isArticleCode(text) && p.Row == m.it.anchorLine().row
		if rank > bestRank && number && strings.IndexFunc(text, value.IsAlnum) == 0 {
			best, val, bestRank = p, text, rank
		}
	}
	if v, ok := value.CanonicalIdentifier(val); ok && bestRank > 0 {
		m.addCell("article_no", v, best, validate.CellSure)
	}
}

// addDescription adds the description to the line item being built, by joining the consecutive lines in pieces. It
// leaves out notes that have their own label ("key: value") or are set apart from the description.
func (m *rowBuilder) addDescription(pieces []layout.Piece) {
	pieces = slices.DeleteFunc(slices.Clone(pieces), func(p layout.Piece) bool { return !value.HasAlnum(p.Text) })
	slices.SortStableFunc(pieces, func(a, b layout.Piece) int {
		ba, bb := a.Row.BoxOf(a.At), b.Row.BoxOf(b.At)
		if a.Row == b.Row || a.Row.Page != b.Row.Page {
			return cmp.Or(cmp.Compare(a.Row.Page, b.Row.Page), cmp.Compare(ba[0], bb[0]))
		}
		return cmp.Compare(ba[1]+ba[3], bb[1]+bb[3])
	})
	kept := m.selectDescription(pieces)
	if len(kept) == 0 {
		return
	}
	kept = m.extractCodeLine(kept)
	text := joinCell(kept)
	if c := codeThenText.FindStringSubmatch(text); c != nil && m.addCell("article_no", c[1]+c[2], kept[0], validate.CellSure).Value != "" {
		text = c[3]
	}
	text = m.trimPriceBasis(text)
	f := m.addCell("description", value.Tidy(text), layout.Piece{Row: kept[0].Row, At: kept[0].At, Text: text}, validate.CellSure)
	for _, p := range kept {
		if f.Box != nil && p.Row.Page == kept[0].Row.Page {
			*f.Box = f.Box.Union(p.Row.BoxOf(p.At))
		}
	}
}

// selectDescription returns the consecutive lines among pieces that describe the item. If the line with the amount has
// text, they include that line, and nothing up to an introduction that ends with a colon or before an article number.
func (m *rowBuilder) selectDescription(pieces []layout.Piece) (kept []layout.Piece) {
	amount := m.it.anchorLine().row
	beside := slices.IndexFunc(pieces, func(p layout.Piece) bool { return p.Row == amount && !keyThenValue.MatchString(p.Text) })
	for i, p := range pieces {
		switch {
		case len(kept) == 0:
		case i <= beside && (!m.r.continuesText(kept, p, amount) || kept[len(kept)-1].Row != amount && isIntroduction(kept[len(kept)-1], p)),
			i < beside && isArticleCode(p.Text) && value.HasDigit(p.Text) && !validate.HasField(m.out, "article_no"):
			kept = nil
		case !m.r.continuesText(kept, p, amount):
			return kept
		}
		kept = append(kept, p)
	}
	return kept
}

// isIntroduction reports whether p is a line such as "We charge you as agreed:", or one such as "Order: 17" that the
// line next does not continue.
func isIntroduction(p, next layout.Piece) bool {
	first, _ := utf8.DecodeRuneInString(next.Text)
	return len(p.Row.Cells) == 1 && len(p.Row.Tokens) > 2 && strings.HasSuffix(p.Text, ":") ||
		keyThenValue.MatchString(p.Text) && !keyedCode.MatchString(p.Text) && unicode.IsUpper(first) && value.HasDigit(p.Text)
}

// extractCodeLine looks for an article number among the lines of an item's description. The number must be on a
// line of its own, and that line must be the first or have a label. It stores the number in the item's article
// number cell and returns the remaining lines.
func (m *rowBuilder) extractCodeLine(lines []layout.Piece) []layout.Piece {
	if validate.HasField(m.out, "article_no") || len(lines) < 2 {
		return lines
	}
	for i, p := range lines {
		code := ""
		if k := keyedCode.FindStringSubmatch(p.Text); k != nil {
			code = k[1]
		} else if i == 0 && isArticleCode(p.Text) && value.HasDigit(p.Text[1:]) && len(p.Text) > 2 && lines[1].Row != p.Row {
			code = p.Text
		}
		if v, ok := value.CanonicalIdentifier(code); ok && code != "" {
			m.addCell("article_no", v, p, validate.CellSure)
			return slices.Delete(lines, i, i+1)
		}
	}
	return lines
}

// isWordFragment reports whether s may be the end of a word that was broken across lines: two to four lower-case
// letters that are not a word.
func isWordFragment(s string) bool {
	n := utf8.RuneCountInString(s)
	return n >= 2 && n <= 4 && strings.TrimFunc(s, unicode.IsLower) == "" &&
		!slices.ContainsFunc([]locale.Kind{"short words", "articles", "conjunctions", "name links"}, func(k locale.Kind) bool { return locale.Is(k, s) })
}

// endsAtColumnEdge reports whether the last word of lines[i] was probably broken at the edge of its table column.
// This is assumed if the word is long and no other line reaches further to the right.
func endsAtColumnEdge(lines []layout.Piece, i int) bool {
	p := lines[i]
	return utf8.RuneCountInString(p.Row.Tokens[p.At.To-1].Text) >= longWord &&
		!slices.ContainsFunc(lines, func(o layout.Piece) bool { return o.Row.BoxOf(o.At)[2] > p.Row.BoxOf(p.At)[2] })
}

// trimPriceBasis removes a trailing note from the item description s that states the quantity to which the price
// refers. For example, "Nails (3 kg)" becomes "Nails" if the price is per 3 kg. The note's unit must be that of
// the item's quantity.
func (m *rowBuilder) trimPriceBasis(s string) string {
	at, unit := strings.LastIndex(s, "("), trailingUnit(m.units.Text)
	if at <= 0 || unit == "" || !strings.HasSuffix(s, ")") {
		return s
	}
	basis := strings.Trim(s[at:], "(). ")
	q, p, t := rowFigures(m.out)
	n := m.r.parseFigure(basis)
	if q == nil || n == nil || n.Sign() <= 0 || value.UnitCode(trailingUnit(basis)) != value.UnitCode(unit) || trailingUnit(basis) == "" {
		return s
	}
	if formatRat(n) != "1" {
		if p == nil || t == nil || !m.r.isProduct(q, divRat(p, n), t) {
			return s
		}
		accept.Check(validate.Cell(m.out, "line_total"), validate.Product, true)
	}
	return strings.TrimSpace(s[:at])
}

// continuesText reports whether the text p is the next line of a line item's description. above holds the
// description's lines so far. A note with its own label ("key: value") does not continue the description.
// amountRow is the row with the item's amount, which may lie between the description and p.
func (r *Reader) continuesText(above []layout.Piece, p layout.Piece, amountRow *layout.Row) bool {
	last := above[len(above)-1]
	if last.Row.Page != p.Row.Page {
		return true
	}
	height := r.page.Layout.Heights[p.Row.Page]
	bottom := last.Row.BoxOf(last.At)[3]
	if bottom <= amountRow.Box[1]+height/3 && amountRow.Page == p.Row.Page && amountRow.Index < p.Row.Index {
		bottom = max(bottom, amountRow.Box[3])
	}
	k := p.Row.Tokens[p.At.From].Cell
	cell := p.Row.TextOf(p.Row.Cells[k])
	if k+1 < len(p.Row.Cells) && strings.HasPrefix(p.Row.TextOf(p.Row.Cells[k+1]), ":") {
		cell += ":" // with aligned keys, "Gross price" and ": 12.00" are separate cells
	}
	return p.Row.BoxOf(p.At)[1]-bottom < height*6/5 && (!keyThenValue.MatchString(cell) || keyThenValue.MatchString(above[0].Text))
}

// continueDescription handles a description that continues below the repeated header of the next page. entries and items
// are the table on the previous page, and body holds the text rows below the header. It appends the lines before the
// first figures to the last description, and returns the rest of body.
func (r *Reader) continueDescription(entries []entry, items []item, body []*layout.Row) []*layout.Row {
	description, last := validate.Cell(entries[len(entries)-1].cells, "description"), items[len(items)-1].anchorLine().row
	if description == nil || len(body) == 0 || body[0].Page != last.Page+1 || slices.ContainsFunc(items, func(it item) bool { return it.anchor > 0 }) {
		return body // text above the figures begins an item or a section
	}
	n := slices.IndexFunc(body, func(rw *layout.Row) bool {
		return len(rw.Cells) > 1 || r.page.AmountsOn(rw) > 0 || keyThenValue.MatchString(rw.Text) ||
			value.Abs(rw.Box[0]-description.Box[0]) > r.page.Layout.Heights[rw.Page]
	})
	if n <= 0 {
		return body
	}
	first, _ := utf8.DecodeRuneInString(body[0].Text)
	if unicode.IsUpper(first) && r.looksLikeSectionTitle(body[0], body[n]) &&
		!slices.ContainsFunc(items, func(it item) bool { return len(it.lines) > 1 }) {
		return body
	}
	for _, rw := range body[:n] {
		description.Value, description.Raw = value.Tidy(description.Value+" "+rw.Text), description.Raw+" "+rw.Text
	}
	return body[n:]
}

// joinCell joins lines of text, rejoining words that were broken at the end of a line.
func joinCell(lines []layout.Piece) string {
	s := ""
	for i, p := range lines {
		t := strings.TrimSpace(p.Text)
		switch rest, cut := strings.CutSuffix(s, "-"); {
		case i == 0:
			s = t
		case cut && t != "" && unicode.IsLower([]rune(t)[0]) && p.Row != lines[i-1].Row:
			s = rest + t
		case i == len(lines)-1 && isWordFragment(t) && p.Row != lines[i-1].Row && endsAtColumnEdge(lines, i-1):
			s += t
		default:
			s += " " + t
		}
	}
	return value.Tidy(s)
}
