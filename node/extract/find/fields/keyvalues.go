package fields

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

const (
	maxKey      = 40   // letters and digits of the longest text that is taken for a key
	maxKeyWords = 7    // words of it
	maxName     = 60   // letters of the name that is made of it
	valueReach  = 30   // line heights between a key and its value on a row, at most
	colonPair   = 0.5  // confidence where a colon says what the key is
	barePair    = 0.35 // and where only the layout does
)

// keyValues finds pairs of a key and a value that stand beside each other
// ("Brand: PHOENIX", or in cells of their own as forms and tables have them) or under
// each other, whatever they mean. Fields are named after their keys; a key that comes
// again is numbered. It leaves out pairs whose value a field of t stands for already, and the
// rows that tables occupy.
func (r *reader) keyValues(t doc.Type, tables []doc.Field, occupied map[*layout.Row]bool) []doc.Field {
	taken := map[string]int{"table": len(tables)}
	for _, f := range t.Fields {
		taken[f.Name] = 1
	}
	var out []doc.Field
	add := func(key, v string, at layout.Piece, confidence float64) (last int) {
		answer, boxes, ticks := forms.Reader{Page: r.page}.ReadCheckboxes(at.Row, at.At)
		if ticks {
			v, at = answer, pieceOf(at.Row, boxes)
		}
		if name := slugOf(key); name != "" && (!ticks || answer != "") {
			if taken[name]++; taken[name] > 1 {
				name += "_" + strconv.Itoa(min(taken[name], 9))
			}
			if !validate.HasField(out, name) && !validate.HasField(tables, name) {
				out = append(out, r.pair(name, value.Tidy(v), at, confidence))
			}
		}
		return at.Row.Tokens[at.At.To-1].Cell
	}
	stacked, paired := r.stackedPairs()
	for _, rw := range r.page.Layout.Rows {
		for k := 0; k < len(rw.Cells) && !occupied[rw]; k++ {
			cell := rw.Cells[k]
			if p, ok := stacked[pieceOf(rw, cell)]; ok {
				n := len(out)
				if add(p.Label(), p.Value()[0].Text, p.Value()[0], barePair); len(out) > n {
					appendLines(&out[n], p.Value()[1:])
				}
			}
			if paired[pieceOf(rw, cell)] {
				continue
			}
			if !holdsKey(rw, cell) {
				if key, v, ok := r.barePair(rw, k); ok {
					k = max(rw.Tokens[v.To-1].Cell, add(rw.TextOf(key), rw.TextOf(v), pieceOf(rw, v), barePair))
				}
				continue
			}
			for i := keyEnd(rw, cell); i < cell.To; i = keyEnd(rw, layout.Span{From: i + 1, To: cell.To}) {
				key := keySpan(rw, i)
				if v, at := r.valueOf(rw, key); value.HasAlnum(v) {
					if last := add(rw.TextOf(key), v, at, colonPair); at.Row == rw {
						k = max(k, last)
					}
				}
			}
		}
	}
	return out
}

// stackedPairs returns the pairs that span several rows, by the first line of their label, and all cells of those pairs.
// It omits scanned pages, whose font sizes and alignment are too inexact.
func (r *reader) stackedPairs() (byLabel map[layout.Piece]forms.Pair, cells map[layout.Piece]bool) {
	byLabel, cells = map[layout.Piece]forms.Pair{}, map[layout.Piece]bool{}
	for _, p := range forms.FindPairs(r.page.Layout, nil) {
		pieces := p.Pieces()
		if p.IsOneLine() || layout.SourceOf(r.page.Layout.Pages[pieces[0].Row.Page]) != doc.FromText {
			continue
		}
		byLabel[pieces[0]] = p
		for _, piece := range pieces {
			cells[piece] = true
		}
	}
	return byLabel, cells
}

// appendLines adds the lines onto which its value wraps to the text field f.
func appendLines(f *doc.Field, lines []layout.Piece) {
	if f.Type != doc.Text {
		return
	}
	for _, l := range lines {
		f.Value, f.Raw, *f.Box = f.Value+" "+value.Tidy(l.Text), f.Raw+" "+l.Text, f.Box.Union(l.Row.BoxOf(l.At))
	}
}

func pieceOf(rw *layout.Row, at layout.Span) layout.Piece {
	return layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}
}

// barePair finds a key without a colon in cell k of a row, and its value: the figures behind it, as in "Completion 11", or the next
// cell. Cells of figures that follow each other are one value: the row of a table.
func (r *reader) barePair(rw *layout.Row, k int) (key, v layout.Span, ok bool) {
	key = rw.Cells[k]
	at := key.From + slices.IndexFunc(rw.Tokens[key.From:key.To], func(t layout.Token) bool { return value.HasDigit(t.Text) })
	if words, v := (layout.Span{From: key.From, To: at}), (layout.Span{From: at, To: key.To}); at > key.From && keyLike(rw, words) && figures(rw.TextOf(v)) {
		return words, v, true
	}
	if k+1 >= len(rw.Cells) || !keyLike(rw, key) {
		return key, v, false
	}
	v = rw.Cells[k+1]
	ok = rw.BoxOf(v)[0]-rw.BoxOf(key)[2] <= valueReach*r.page.Layout.Heights[rw.Page] && value.HasAlnum(rw.TextOf(v)) && !holdsKey(rw, v)
	for k++; k+1 < len(rw.Cells) && figures(rw.TextOf(rw.Cells[k])) && figures(rw.TextOf(rw.Cells[k+1])); k++ {
		v.To = rw.Cells[k+1].To
	}
	return key, v, ok
}

// figures says whether a text is one, with a unit perhaps.
func figures(s string) bool {
	d, l := value.Counts(s)
	return d > 0 && d >= l
}

// keyLike says whether a cell reads as the name of something: few words, more letters than
// figures, and no end of a sentence.
func keyLike(rw *layout.Row, c layout.Span) bool {
	text := rw.TextOf(c)
	d, l := value.Counts(text)
	return l >= 2 && 3*d <= l && l+d <= maxKey && c.To-c.From <= maxKeyWords && !strings.HasSuffix(text, ".") && !strings.HasSuffix(text, ",")
}

// holdsKey says whether a key ends in a cell, see endsKey.
func holdsKey(rw *layout.Row, c layout.Span) bool {
	return keyEnd(rw, c) < c.To
}

// keyEnd gives the first word of a span that ends a key; the end of the span where none does.
func keyEnd(rw *layout.Row, s layout.Span) int {
	for s.From < s.To && !endsKey(rw, s.From) {
		s.From++
	}
	return s.From
}

// endsKey says whether token i ends a key: a colon or a number sign is or follows it.
func endsKey(rw *layout.Row, i int) bool {
	t := rw.Tokens[i].Text
	if t == ":" || t == "：" || t == "#" || t == "No." && i+1 < len(rw.Tokens) {
		return i > 0 && rw.Tokens[i-1].Cell == rw.Tokens[i].Cell
	}
	return (strings.HasSuffix(t, ":") || strings.HasSuffix(t, "：")) && strings.ContainsFunc(t, value.IsAlnum)
}

// keySpan gives the tokens of the key that token i ends: back to the cell's start
// or the pair before.
func keySpan(rw *layout.Row, i int) layout.Span {
	from := i
	for from > 0 && rw.Tokens[from-1].Cell == rw.Tokens[i].Cell && !endsKey(rw, from-1) && i-from+1 < maxKeyWords {
		from--
	}
	return layout.Span{From: from, To: i + 1}
}

// firstScriptMark is the first combining mark that belongs to one script, such as a Thai vowel.
const firstScriptMark = '\u0483'

// slugOf makes a field name of a key, or "" where the key can be none: its words in lower case, with
// "_" between them, without the numbers before and behind.
func slugOf(key string) string {
	form := value.Squash(key)
	d, l := value.Counts(form)
	if l < 2 || utf8.RuneCountInString(form) > maxKey || d > l {
		return ""
	}
	parts := strings.FieldsFunc(strings.ToLower(key), func(r rune) bool { return !value.IsAlnum(r) && (r < firstScriptMark || !unicode.IsMark(r)) })
	for i, p := range parts {
		if first, _ := utf8.DecodeRuneInString(p); !unicode.Is(unicode.Thai, first) { // Squash removes tone marks
			parts[i] = value.Squash(p)
		}
	}
	s := strings.Trim(strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "_"), "_0123456789")
	return string([]rune(s)[:min(utf8.RuneCountInString(s), maxName)])
}

// valueOf gives what stands right of the key up to the next key, else the cell below. What a typewriter put into a printed
// form may be on no row with the key, but partly as high.
func (r *reader) valueOf(rw *layout.Row, key layout.Span) (string, layout.Piece) {
	h, box := r.page.Layout.Heights[rw.Page], rw.BoxOf(key)
	if key.To < len(rw.Tokens) {
		first := rw.Tokens[key.To]
		at := layout.Span{From: key.To, To: rw.Cells[first.Cell].To}
		if i := keyEnd(rw, at); i < at.To {
			at.To = keySpan(rw, i).From
		}
		if at.To > at.From && first.Box[0]-rw.Tokens[key.To-1].Box[2] < valueReach*h {
			return strings.Trim(rw.TextOf(at), ":;_ "), pieceOf(rw, at)
		}
	}
	near := func(i int, fits func(doc.Box, string) bool) layout.Piece {
		if rows := r.page.Layout.Rows; i >= 0 && i < len(rows) && rows[i].Page == rw.Page && rows[i].Box[1]-box[3] <= 2*h {
			for _, c := range rows[i].Cells {
				if fits(rows[i].BoxOf(c), rows[i].TextOf(c)) && !holdsKey(rows[i], c) {
					return pieceOf(rows[i], c)
				}
			}
		}
		return layout.Piece{}
	}
	beside := func(b doc.Box, text string) bool {
		return b[0] > box[2] && b[0]-box[2] < valueReach*h && 4*(min(b[3], box[3])-max(b[1], box[1])) >= box.H() && value.HasAlnum(text)
	}
	under := func(b doc.Box, _ string) bool { return value.Abs(b[0]-box[0]) < 2*h }
	at := cmp.Or(near(rw.Index-1, beside), near(rw.Index+1, beside), near(rw.Index+1, under))
	return at.Text, at
}

// pair makes a field of a key's value, typed by what the value is.
func (r *reader) pair(name, v string, at layout.Piece, confidence float64) doc.Field {
	box := at.Row.BoxOf(at.At)
	f := doc.Field{
		Name: name, Value: v, Raw: at.Text, Type: doc.Text, Confidence: confidence, Page: r.page.PageNumber(at.Row.Page), Box: &box,
		Source: layout.SourceAt(r.page.Layout.Pages[at.Row.Page], box), Method: "key",
	}
	several := at.Row.Tokens[at.At.From].Cell != at.Row.Tokens[at.At.To-1].Cell // figures of a table, no one value
	for _, c := range r.page.ByRow[at.Row.Index] {
		if several || !c.At.Within(at.At) || len(value.Compact(c.Raw)) < len(value.Compact(v)) {
			continue
		}
		if c.Type == doc.Money && c.Decimals != 2 || c.Type == doc.Phone && !strings.ContainsAny(c.Raw[:1], "+(0") {
			continue // a number of something else, or a range: "120 - 160"
		}
		f.Type, f.Value, f.Currency = c.Type, c.Value, c.Currency
		break
	}
	accept.Check(&f, accept.FoundOnPage, true)
	return f
}
