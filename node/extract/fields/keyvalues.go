package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/check"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/value"
)

const (
	maxKey      = 40   // letters and digits of the longest text that is taken for a key
	maxKeyWords = 7    // words of it
	valueReach  = 30   // line heights between a key and its value on a row, at most
	colonPair   = 0.5  // confidence where a colon says what the key is
	barePair    = 0.35 // and where only the layout does
)

// keyValues finds pairs of a key and a value that stand beside each other
// ("Brand: PHOENIX", or in cells of their own as forms and tables have them) or under
// each other, whatever they mean. Fields are named after their keys; a key that comes
// again is numbered. It leaves out pairs whose value a field of t stands for already.
func (r *reader) keyValues(t doc.Type) []doc.Field {
	taken := map[string]int{}
	for _, f := range t.Fields {
		taken[f.Name] = 1
	}
	var out []doc.Field
	add := func(rw *layout.Row, key layout.Span, value string, at layout.Piece, confidence float64) (last int) {
		answer, boxes, ticks := forms.Reader{Page: r.page}.Answer(at.Row, at.At)
		if ticks {
			value, at = answer, layout.Piece{Row: at.Row, At: boxes, Text: at.Row.TextOf(boxes)}
		}
		last = at.Row.Tokens[at.At.To-1].Cell
		name := slugOf(rw.TextOf(key))
		if name == "" || ticks && answer == "" {
			return last
		}
		if taken[name]++; taken[name] > 1 {
			name += "_" + string(rune('0'+min(taken[name], 9)))
		}
		if !check.HasField(out, name) {
			out = append(out, r.pair(name, value, at, confidence))
		}
		return last
	}
	for _, rw := range r.page.Layout.Rows {
		for k := 0; k < len(rw.Cells); k++ {
			cell := rw.Cells[k]
			colons := false
			for i := cell.From; i < cell.To; i++ {
				if !endsKey(rw, i) {
					continue
				}
				colons = true
				key := keySpan(rw, i)
				if value, at, ok := r.valueOf(rw, key); ok {
					if last := add(rw, key, value, at, colonPair); at.Row == rw {
						k = max(k, last)
					}
				}
			}
			if colons {
				continue
			}
			if key, v, ok := inCell(rw, cell); ok {
				add(rw, key, value.Tidy(rw.TextOf(v)), layout.Piece{Row: rw, At: v, Text: rw.TextOf(v)}, barePair)
				continue
			}
			if to := r.bareValue(rw, k); to > k {
				s := layout.Span{From: rw.Cells[k+1].From, To: rw.Cells[to].To}
				k = max(to, add(rw, cell, value.Tidy(rw.TextOf(s)), layout.Piece{Row: rw, At: s, Text: rw.TextOf(s)}, barePair))
			}
		}
	}
	return out
}

// inCell parts a cell that is a key and the figures behind it: "Completion 11".
func inCell(rw *layout.Row, c layout.Span) (key, v layout.Span, ok bool) {
	at := c.From
	for at < c.To && !value.HasDigit(rw.Tokens[at].Text) {
		at++
	}
	key, v = layout.Span{From: c.From, To: at}, layout.Span{From: at, To: c.To}
	return key, v, at > c.From && at < c.To && keyLike(rw, key) && figures(rw.TextOf(v))
}

// bareValue says up to which cell of a row the value of cell k goes, if that is a key without
// a colon; k where it is none. Cells of figures that follow each other are one value: the row
// of a table.
func (r *reader) bareValue(rw *layout.Row, k int) int {
	if k+1 >= len(rw.Cells) || !keyLike(rw, rw.Cells[k]) {
		return k
	}
	key, v := rw.BoxOf(rw.Cells[k]), rw.BoxOf(rw.Cells[k+1])
	if v[0]-key[2] > valueReach*r.page.Layout.Heights[rw.Page] || !value.HasAlnum(rw.TextOf(rw.Cells[k+1])) || holdsKey(rw, rw.Cells[k+1]) {
		return k
	}
	to := k + 1
	for to+1 < len(rw.Cells) && figures(rw.TextOf(rw.Cells[to])) && figures(rw.TextOf(rw.Cells[to+1])) {
		to++
	}
	return to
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
	return slices.ContainsFunc(indices(c), func(i int) bool { return endsKey(rw, i) })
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
	for from > 0 && rw.Tokens[from-1].Cell == rw.Tokens[i].Cell && !endsKey(rw, from-1) && i-from < 6 {
		from--
	}
	return layout.Span{From: from, To: i + 1}
}

// slugOf makes a field name of a key, or "" where the key can be none: its words in lower case, with
// "_" between them, without the numbers before and behind.
func slugOf(key string) string {
	form := value.Squash(key)
	d, l := value.Counts(form)
	if l < 2 || len(form) > maxKey || d > l {
		return ""
	}
	parts := strings.FieldsFunc(strings.ToLower(key), func(r rune) bool { return !value.IsAlnum(r) })
	for i, p := range parts {
		parts[i] = value.Squash(p)
	}
	s := strings.Trim(strings.Join(slices.DeleteFunc(parts, func(p string) bool { return p == "" }), "_"), "_0123456789")
	if len(s) > 60 {
		s = s[:60]
	}
	return s
}

// valueOf gives what stands right of the key up to the next key, else the cell below.
func (r *reader) valueOf(rw *layout.Row, key layout.Span) (val string, at layout.Piece, ok bool) {
	to := len(rw.Tokens)
	if key.To < to {
		first := rw.Tokens[key.To]
		to = rw.Cells[first.Cell].To
		for i := key.To; i < to; i++ {
			if endsKey(rw, i) {
				to = keySpan(rw, i).From
				break
			}
		}
		gap := first.Box[0] - rw.Tokens[key.To-1].Box[2]
		if to > key.To && gap < valueReach*r.page.Layout.Heights[rw.Page] {
			s := layout.Span{From: key.To, To: to}
			v := value.Tidy(strings.Trim(rw.TextOf(s), ":;_ "))
			return v, layout.Piece{Row: rw, At: s, Text: rw.TextOf(s)}, value.HasAlnum(v)
		}
	}
	b := rw.BoxOf(key)
	if at, ok := r.besideOf(rw, b); ok {
		return value.Tidy(at.Text), at, true
	}
	for _, under := range r.page.Layout.Below(rw, 1) {
		if under.Box[1]-b[3] > 2*r.page.Layout.Heights[rw.Page] {
			break
		}
		for _, c := range under.Cells {
			cb := under.BoxOf(c)
			if value.Abs(int64(cb[0]-b[0])) < int64(2*r.page.Layout.Heights[rw.Page]) && !holdsKey(under, c) {
				v := value.Tidy(under.TextOf(c))
				return v, layout.Piece{Row: under, At: c, Text: v}, value.HasAlnum(v)
			}
		}
	}
	return "", layout.Piece{}, false
}

// besideOf gives the cell to the right of a key that is on no row with it, but partly as high:
// what a typewriter put into a printed form.
func (r *reader) besideOf(rw *layout.Row, key doc.Box) (layout.Piece, bool) {
	for _, i := range []int{rw.Index - 1, rw.Index + 1} {
		if i < 0 || i >= len(r.page.Layout.Rows) || r.page.Layout.Rows[i].Page != rw.Page {
			continue
		}
		next := r.page.Layout.Rows[i]
		for _, c := range next.Cells {
			b := next.BoxOf(c)
			gap, shared := b[0]-key[2], min(b[3], key[3])-max(b[1], key[1])
			if gap > 0 && gap < valueReach*r.page.Layout.Heights[rw.Page] && 4*shared >= key.H() && !holdsKey(next, c) && value.HasAlnum(next.TextOf(c)) {
				return layout.Piece{Row: next, At: c, Text: next.TextOf(c)}, true
			}
		}
	}
	return layout.Piece{}, false
}

func indices(s layout.Span) []int {
	out := make([]int, 0, s.To-s.From)
	for i := s.From; i < s.To; i++ {
		out = append(out, i)
	}
	return out
}

// pair makes a field of a key's value, typed by what the value is.
func (r *reader) pair(name, v string, at layout.Piece, confidence float64) doc.Field {
	box := at.Row.BoxOf(at.At)
	f := doc.Field{
		Name: name, Value: v, Raw: at.Text, Type: doc.Text, Confidence: confidence, Page: r.page.PageNumber(at.Row.Page), Box: &box,
		Source: layout.SourceOf(r.page.Layout.Pages[at.Row.Page]), Method: "key", Checks: []string{"found-on-page"},
	}
	several := at.Row.Tokens[at.At.From].Cell != at.Row.Tokens[at.At.To-1].Cell // figures of a table, no one value
	for _, c := range r.page.ByRow[at.Row.Index] {
		if several || c.At.From < at.At.From || c.At.To > at.At.To || len(value.Compact(c.Raw)) < len(value.Compact(v)) {
			continue
		}
		if c.Type == doc.Money && c.Decimals != 2 || c.Type == doc.Phone && !strings.ContainsAny(c.Raw[:1], "+(0") {
			continue // a number of something else, or a range: "120 - 160"
		}
		f.Type, f.Value, f.Currency = c.Type, c.Value, c.Currency
		break
	}
	return f
}
