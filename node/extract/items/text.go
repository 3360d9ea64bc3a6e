package items

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

var (
	codeForm     = pattern.New(`^[\p{Lu}\d][\p{Lu}\d./\-]+$`)
	codeThenText = pattern.New(`^(?:([A-Z0-9][A-Z0-9_./\-]*\d[A-Z0-9_./\-]*)\s+[-–]\s+|\[([\p{L}\d][\p{L}\d_./\-]{1,24})\]\s*)(.+)$`)
	keyedCode    = locale.NewPattern(`(?i)^\(?(?:{goods-}\.?[- ]?(?:{-numbers}|#)|{item codes})\.?\s?[:.#]?\s*([\p{L}\d][\p{L}\d./\-]*\d[\p{L}\d./\-]*)\)?$`)
)

// longWord is from how many letters on a word fills a narrow column, and is too long for the code of an article.
const longWord = 12

// isCode says whether a word looks like the number of an article, which may have no digits: "FREIGHT".
func isCode(s string) bool {
	return codeForm.MatchString(s) && (value.HasDigit(s) || utf8.RuneCountInString(s) <= longWord)
}

// splitArticle parts a number from the description where both were read as one
// piece: "1080-2 Shoulder bag, grey".
func splitArticle(of map[string][]layout.Piece) {
	for i, p := range of["article_no"] {
		t := p.Row.Tokens[p.At.From]
		beside := slices.ContainsFunc(of["description"], func(d layout.Piece) bool { return d.Row == p.Row })
		if p.At.To-p.At.From < 3 || !value.HasDigit(t.Text) && (beside || !isCode(t.Text)) || keyThenValue.MatchString(p.Text) || locale.Has("trade numbers", p.Text) {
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
	at := min(p.At.From+n, p.At.To)
	return piece(p.Row, p.At.From, at), piece(p.Row, at, p.At.To)
}

// article chooses the article number among what stands in its column: with the
// seller's key before it, else without a key. Numbers of the trade (GTIN) and
// the customer's own are none, as long as there is another.
func (m *rowMaker) article(ps []layout.Piece) {
	var best layout.Piece
	val, most := "", 0
	for i := 0; i < len(ps); i++ {
		p, rank := ps[i], 2
		key, text, ok := keyed(p.Text)
		if ok {
			rank = 1
			if locale.Has("own codes", key) {
				rank = 3
			}
			if text == "" && i+1 < len(ps) && !keyThenValue.MatchString(ps[i+1].Text) {
				i++
				p, text = ps[i], ps[i].Text
			}
		}
		if locale.Has("trade numbers", ps[i].Text) || i+1 < len(ps) && locale.Has("trade numbers", ps[i+1].Text) && strings.HasPrefix(ps[i+1].Text, "(") {
			continue
		}
		number := value.HasDigit(text) && len(text) > 1 || isCode(text) && p.Row == m.it.line().row
		if rank > most && number && strings.IndexFunc(text, value.IsAlnum) == 0 {
			best, val, most = p, text, rank
		}
	}
	if v, ok := value.CanonicalIdentifier(val); ok && most > 0 {
		m.put("article_no", v, best, check.CellSure)
	}
}

// description joins the lines of the description: those that follow each other
// without a gap. A note with a key of its own, set off a little, is no part of it.
func (m *rowMaker) description(ps []layout.Piece) {
	ps = slices.DeleteFunc(slices.Clone(ps), func(p layout.Piece) bool { return !value.HasAlnum(p.Text) })
	slices.SortStableFunc(ps, func(a, b layout.Piece) int {
		ba, bb := a.Row.BoxOf(a.At), b.Row.BoxOf(b.At)
		if a.Row == b.Row || a.Row.Page != b.Row.Page {
			return cmp.Or(cmp.Compare(a.Row.Page, b.Row.Page), cmp.Compare(ba[0], bb[0]))
		}
		return cmp.Compare(ba[1]+ba[3], bb[1]+bb[3])
	})
	var kept []layout.Piece
	for _, p := range ps {
		if amount := m.it.line().row; len(kept) > 0 && !m.r.continues(kept, p, amount) {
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
	text := joinCell(kept)
	if c := codeThenText.FindStringSubmatch(text); c != nil && m.put("article_no", c[1]+c[2], kept[0], check.CellSure).Value != "" {
		text = c[3]
	}
	text = m.withoutBasis(text)
	f := m.put("description", value.Tidy(text), layout.Piece{Row: kept[0].Row, At: kept[0].At, Text: text}, check.CellSure)
	for _, p := range kept {
		if f.Box != nil && p.Row.Page == kept[0].Row.Page {
			*f.Box = f.Box.Union(p.Row.BoxOf(p.At))
		}
	}
}

// codeLine takes the article's number from a line of its own in the description: above the text, or
// anywhere behind a word for it.
func (m *rowMaker) codeLine(kept []layout.Piece) []layout.Piece {
	if check.HasField(m.out, "article_no") || len(kept) < 2 {
		return kept
	}
	for i, p := range kept {
		code := ""
		if k := keyedCode.FindStringSubmatch(p.Text); k != nil {
			code = k[1]
		} else if i == 0 && isCode(p.Text) && value.HasDigit(p.Text[1:]) && len(p.Text) > 2 && kept[1].Row != p.Row {
			code = p.Text
		}
		if v, ok := value.CanonicalIdentifier(code); ok && code != "" {
			m.put("article_no", v, p, check.CellSure)
			return slices.Delete(kept, i, i+1)
		}
	}
	return kept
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
	p := ps[i]
	return utf8.RuneCountInString(p.Row.Tokens[p.At.To-1].Text) >= longWord &&
		!slices.ContainsFunc(ps, func(o layout.Piece) bool { return o.Row.BoxOf(o.At)[2] > p.Row.BoxOf(p.At)[2] })
}

// withoutBasis cuts off the quantity that the price is for, where it stands in
// brackets behind the description in the unit of the quantity: "Nails (3 kg)".
func (m *rowMaker) withoutBasis(s string) string {
	at, unit := strings.LastIndex(s, "("), unitBehind(m.units.Text)
	if at <= 0 || unit == "" || !strings.HasSuffix(s, ")") {
		return s
	}
	basis := strings.Trim(s[at:], "(). ")
	q, p, t := figuresOf(m.out)
	n := m.r.figure(basis)
	if q == nil || n == nil || n.Sign() <= 0 || value.UnitCode(unitBehind(basis)) != value.UnitCode(unit) || unitBehind(basis) == "" {
		return s
	}
	if decimalOf(n) != "1" {
		if p == nil || t == nil || !isProduct(q, over(p, n), t) {
			return s
		}
		total := check.Cell(m.out, "line_total")
		total.Checks = append(total.Checks, check.Product)
	}
	return strings.TrimSpace(s[:at])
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
	k := p.Row.Tokens[p.At.From].Cell
	cell := p.Row.TextOf(p.Row.Cells[k])
	if k+1 < len(p.Row.Cells) && strings.HasPrefix(p.Row.TextOf(p.Row.Cells[k+1]), ":") {
		cell += ":" // "Gross price" and ": 12.00" stand apart where keys are set in a column
	}
	return p.Row.BoxOf(p.At)[1]-bottom < height*6/5 && (!keyThenValue.MatchString(cell) || keyThenValue.MatchString(above[0].Text))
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
