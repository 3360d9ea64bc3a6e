package items

import (
	"cmp"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// textUnderArticle gives the lines under a number to the description, where the head names both over
// one column.
func (m *rowMaker) textUnderArticle(of map[string][]layout.Piece, h head) {
	k, ps := columnIndex(m.spec, "description"), of["article_no"]
	both := slices.ContainsFunc(h.columns, func(c column) bool {
		return c.spec >= 0 && m.spec.Columns[c.spec].Name == "article_no" && c.named[k] > 0
	})
	if both && len(of["description"]) == 0 && len(ps) > 1 && ps[0].Row != ps[1].Row {
		of["article_no"], of["description"] = ps[:1:1], ps[1:]
	}
}

// splitArticle parts a number from the description where both were read as one
// piece: "1080-2 Shoulder bag, grey".
func (m *rowMaker) splitArticle(of map[string][]layout.Piece) {
	for i, p := range of["article_no"] {
		t := p.Row.Tokens[p.At.From]
		beside := slices.ContainsFunc(of["description"], func(d layout.Piece) bool { return d.Row == p.Row })
		if p.At.To-p.At.From < 3 || !value.HasDigit(t.Text) && (beside || !letterCode.MatchString(t.Text)) || keyThenValue.MatchString(p.Text) || locale.Has("trade numbers", p.Text) {
			continue
		}
		first, rest := cutAt(p, 1)
		if value.HasLetters(rest.Text, 6) {
			of["article_no"][i], of["description"] = first, append([]layout.Piece{rest}, of["description"]...)
		}
	}
}

// cutAt parts a piece behind its first n words.
func cutAt(p layout.Piece, n int) (first, rest layout.Piece) {
	return piece(p.Row, p.At.From, p.At.From+n), piece(p.Row, p.At.From+n, p.At.To)
}

// letterCode is an article number without digits: "FREIGHT".
var letterCode = regexp.MustCompile(`^\p{Lu}[\p{Lu}./\-]{1,11}$`)

// article chooses the article number among what stands in its column: with the
// seller's key before it, else without a key. Numbers of the trade (GTIN) and
// the customer's own are none, as long as there is another.
func (m *rowMaker) article(ps []layout.Piece) {
	var best layout.Piece
	val, most := "", 0
	for i := 0; i < len(ps); i++ {
		p, text, rank := ps[i], strings.TrimSpace(ps[i].Text), 3
		if k := keyThenValue.FindStringSubmatch(text); k != nil {
			rank = 1
			if locale.Has("own codes", k[1]) {
				rank = 4
			}
			text = strings.TrimSpace(k[2])
			if text == "" && i+1 < len(ps) && keyThenValue.FindString(ps[i+1].Text) == "" {
				i++
				p, text = ps[i], ps[i].Text
			}
		}
		if locale.Has("trade numbers", ps[i].Text) || i+1 < len(ps) && locale.Has("trade numbers", ps[i+1].Text) && strings.HasPrefix(ps[i+1].Text, "(") {
			rank = 0
		}
		if !value.HasDigit(text) && (!letterCode.MatchString(text) || p.Row != m.it.lines[m.it.anchor].row) || strings.IndexFunc(text, value.IsAlnum) != 0 || isPosition(text) && len(text) < 2 {
			continue
		}
		if rank > most {
			best, val, most = p, text, rank
		}
	}
	if v, ok := value.CanonicalIdentifier(val); ok && most > 0 {
		m.put("article_no", v, best, cellSure, "table")
	}
}

// description joins the lines of the description: those that follow each other
// without a gap. A note with a key of its own, set off a little, is no part of it.
func (m *rowMaker) description(ps []layout.Piece) {
	ps = slices.Clone(ps)
	slices.SortStableFunc(ps, func(a, b layout.Piece) int {
		ba, bb := a.Row.BoxOf(a.At), b.Row.BoxOf(b.At)
		if a.Row == b.Row || a.Row.Page != b.Row.Page {
			return cmp.Or(cmp.Compare(a.Row.Page, b.Row.Page), cmp.Compare(ba[0], bb[0]))
		}
		return cmp.Compare(ba[1]+ba[3], bb[1]+bb[3])
	})
	var kept []layout.Piece
	for _, p := range ps {
		if !value.HasAlnum(p.Text) {
			continue
		}
		if amount := m.it.lines[m.it.anchor].row; len(kept) > 0 && !m.r.continues(kept, p, amount) {
			if p.Row != amount || keyThenValue.MatchString(p.Text) {
				break
			}
			kept = nil // what stands apart above it heads a part of the table
		}
		kept = append(kept, p)
	}
	if len(kept) == 0 {
		return
	}
	kept = m.codeLine(kept)
	whole := layout.Piece{Text: joinCell(kept)}
	if c := codeThenText.FindStringSubmatch(whole.Text); c != nil && !check.HasField(m.out, "article_no") && columnIndex(m.spec, "article_no") >= 0 {
		m.put("article_no", c[1]+c[2], kept[0], cellSure, "table")
		whole.Text = c[3]
	}
	whole.Text = m.withoutBasis(whole.Text)
	n := len(m.out)
	m.put("description", value.Tidy(whole.Text), whole, cellSure, "table")
	if len(m.out) > n {
		box := doc.Box{}
		for _, p := range kept {
			if p.Row.Page == kept[0].Row.Page {
				box = box.Union(p.Row.BoxOf(p.At))
			}
		}
		m.out[n].Box, m.out[n].Page = &box, m.r.page.PageNumber(kept[0].Row.Page)
	}
}

// endsWord says whether a text may be the end of a word that was too long for its line: a few small letters that are no word.
func endsWord(s string) bool {
	n := utf8.RuneCountInString(s)
	return n >= 2 && n <= 4 && strings.TrimFunc(s, unicode.IsLower) == "" &&
		!slices.ContainsFunc([]locale.Kind{"short words", "articles", "conjunctions", "name links"}, func(k locale.Kind) bool { return locale.Is(k, s) })
}

// atEdge says whether the line i of a text ends as far right as any of its lines,
// in a long word: there it had no room left.
func atEdge(ps []layout.Piece, i int) bool {
	b := ps[i].Row.BoxOf(ps[i].At)
	for _, p := range ps {
		if p.Row.BoxOf(p.At)[2] > b[2] {
			return false
		}
	}
	last := ps[i].Row.Tokens[ps[i].At.To-1]
	return len([]rune(last.Text)) >= 12
}

var basisEnd = regexp.MustCompile(`^(.+\S)\s*\(\s?([\d.,]+)\s?([\p{L}²³]{1,12})\.?\s?\)$`)

// withoutBasis cuts off the quantity that the price is for, where it stands in
// brackets behind the description in the unit of the quantity: "Nails (3 kg)".
func (m *rowMaker) withoutBasis(s string) string {
	b := basisEnd.FindStringSubmatch(s)
	q, p, t := check.Cell(m.out, "quantity"), check.Cell(m.out, "unit_price"), check.Cell(m.out, "line_total")
	if b == nil || q == nil || len(m.units) == 0 || value.UnitCode(b[3]) != value.UnitCode(m.units) {
		return s
	}
	n, ok := m.r.figure(b[2])
	if !ok || n.Sign() <= 0 {
		return s
	}
	if n.Cmp(big.NewRat(1, 1)) != 0 {
		each := exact(p)
		if each == nil || t == nil || !isProduct(exact(q), each.Quo(each, n), exact(t)) {
			return s
		}
		t.Checks = append(t.Checks, "product")
	}
	return b[1]
}

// continues says whether a piece of text is the next line of what stands above it
// in its column, and no note with a key of its own. The line of the amount may
// stand between.
func (r *Reader) continues(above []layout.Piece, p layout.Piece, amount *layout.Row) bool {
	last := above[len(above)-1]
	if last.Row.Page != p.Row.Page {
		return true
	}
	height := r.page.Layout.Heights[p.Row.Page]
	bottom := last.Row.BoxOf(last.At)[3]
	if bottom <= amount.Box[1]+height/3 && amount.Page == p.Row.Page && amount.Index < p.Row.Index {
		bottom = max(bottom, amount.Box[3])
	}
	gap := p.Row.BoxOf(p.At)[1] - bottom
	if cell := withColon(p.Row, p.Row.Tokens[p.At.From].Cell); keyThenValue.MatchString(cell) && !keyThenValue.MatchString(above[0].Text) {
		return false
	}
	return gap < height*6/5
}

// withColon gives the text of a cell, with the next one when that begins with the colon
// behind a key: "Gross price" and ": 12.00" stand apart where keys are set in a column.
func withColon(rw *layout.Row, cell int) string {
	c := rw.Cells[cell]
	if cell+1 < len(rw.Cells) && strings.HasPrefix(rw.TextOf(rw.Cells[cell+1]), ":") {
		c.To = rw.Cells[cell+1].To
	}
	return rw.TextOf(c)
}

// joinCell joins lines of text; a word that was parted at the end of a line is
// put together again.
func joinCell(ps []layout.Piece) string {
	s := ""
	for i, p := range ps {
		t := strings.TrimSpace(p.Text)
		switch rest, cut := strings.CutSuffix(s, "-"); {
		case i == 0:
			s = t
		case cut && t != "" && unicode.IsLower([]rune(t)[0]) && p.Row != ps[i-1].Row:
			s = rest + t
		case i == len(ps)-1 && endsWord(t) && p.Row != ps[i-1].Row && atEdge(ps, i-1):
			s += t
		default:
			s += " " + t
		}
	}
	return value.Tidy(s)
}
