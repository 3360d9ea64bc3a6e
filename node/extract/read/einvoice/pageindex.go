package einvoice

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// wholePage is a band without bounds.
var wholePage = doc.Box{math.MinInt32, math.MinInt32, math.MaxInt32, math.MaxInt32}

// pageIndex is a page prepared for looking values up.
type pageIndex struct {
	number     int
	words      []doc.Word
	squashed   []string         // the letters and digits of each word, in upper case
	starts     map[string][]int // words by the first two letters of squashed
	amounts    map[string][]span
	all        string // squashed words, one after the other
	lineHeight int    // median height of a word
}

// span is a run of words: [first, last].
type span struct{ first, last int }

func indexPages(pages []doc.Page) []*pageIndex {
	var index []*pageIndex
	for _, p := range pages {
		if len(p.Words) > 0 {
			index = append(index, indexPage(p))
		}
	}
	return index
}

func indexPage(p doc.Page) *pageIndex {
	x := &pageIndex{number: p.Number, words: p.Words, starts: map[string][]int{}, amounts: map[string][]span{}}
	heights := make([]int, len(p.Words))
	var all strings.Builder
	for i, w := range p.Words {
		s := value.Compact(w.Text)
		x.squashed = append(x.squashed, s)
		all.WriteString(s)
		heights[i] = w.Box.H()
		x.starts[firstTwo(s)] = append(x.starts[firstTwo(s)], i)
		for n := 0; n < 3 && i-n >= 0; n++ { // "1 021,91" is often two words
			if a := amountOf(x.joined(i-n, i)); a != "" && x.sameRow(i-n, i) {
				x.amounts[a] = append(x.amounts[a], span{i - n, i})
			}
		}
	}
	slices.Sort(heights)
	x.lineHeight = max(heights[len(heights)/2], 1)
	x.all = all.String()
	return x
}

func (x *pageIndex) joined(first, last int) string {
	var s strings.Builder
	for _, w := range x.words[first : last+1] {
		s.WriteString(w.Text)
		s.WriteByte(' ')
	}
	return strings.TrimSpace(s.String())
}

func (x *pageIndex) sameRow(a, b int) bool {
	p, q := x.words[a].Box, x.words[b].Box
	return overlapY(p, q) && q[0]-p[2] < 3*max(p.H(), 1)
}

func overlapY(a, b doc.Box) bool {
	middle := (b[1] + b[3]) / 2
	return middle >= a[1] && middle <= a[3]
}

func (x *pageIndex) box(s span) doc.Box {
	var b doc.Box
	for _, w := range x.words[s.first : s.last+1] {
		b = b.Union(w.Box)
	}
	return b
}

// findText gives the box of the first run of words that squash to text and
// stand within band; texts under three letters are not looked for, they stand
// everywhere.
func (x *pageIndex) findText(text string, band doc.Box) (doc.Box, bool) {
	if len([]rune(text)) < 3 {
		return doc.Box{}, false
	}
	keys := []string{firstTwo(text), firstTwo(text[:len(string([]rune(text)[:1]))])}
	for _, key := range keys {
		for _, i := range x.starts[key] {
			if b := x.words[i].Box; b[1] < band[1] || b[3] > band[3] {
				continue
			}
			if last, ok := x.runOf(text, i); ok {
				return x.box(span{i, last}), true
			}
		}
	}
	return doc.Box{}, false
}

// runOf says whether the words from i on spell text, and which is the last.
func (x *pageIndex) runOf(text string, i int) (int, bool) {
	for ; i < len(x.words) && text != ""; i++ {
		if !strings.HasPrefix(text, x.squashed[i]) {
			return 0, false
		}
		text = text[len(x.squashed[i]):]
	}
	return i - 1, text == ""
}

// findAmount gives the box of the last number within band that equals amount
// whatever its sign; zero is not looked for.
func (x *pageIndex) findAmount(amount string, band doc.Box) (doc.Box, bool) {
	key := amountKey(amount)
	if key == "" {
		return doc.Box{}, false
	}
	for _, s := range slices.Backward(x.amounts[key]) {
		if b := x.box(s); b[1] >= band[1] && b[3] <= band[3] {
			return b, true
		}
	}
	return doc.Box{}, false
}

func (x *pageIndex) contains(text string) bool { return strings.Contains(x.all, text) }

func firstTwo(s string) string {
	runes := []rune(s)
	return string(runes[:min(2, len(runes))])
}

var (
	numeral   = pattern.New(`^[-+]?(\d{1,3}(?:[.,'’ ]\d{3})+|\d+)(?:[.,](\d{1,4}))?-?$`)
	unitSigns = pattern.New(`(?i)(EUR|USD|GBP|CHF|SEK|DKK|NOK|PLN|CZK|[€$£%])`)
)

// amountOf reads a printed number in any of the usual ways of writing it and
// gives its key, "" when text is no number. A group of three after a single
// mark counts as thousands.
func amountOf(text string) string {
	text = norm.NFKC.String(text)
	if !strings.ContainsAny(text, "0123456789") {
		return "" // as most words: looking for signs takes much longer
	}
	if strings.ContainsFunc(text, func(r rune) bool { return unicode.IsLetter(r) || strings.ContainsRune("€$£%", r) }) {
		text = unitSigns.ReplaceAllString(text, "")
	}
	text = strings.TrimSpace(text)
	m := numeral.FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	return amountKey(value.Compact(m[1]) + "." + m[2])
}

// amountKey is a decimal without sign and trailing zeros; "" for zero.
func amountKey(amount string) string {
	r, ok := decimal(amount)
	if !ok || r.Sign() == 0 {
		return ""
	}
	return strings.TrimRight(r.Abs(r).FloatString(4), "0")
}

// forms are the ways, squashed, in which the value of f may be printed.
func forms(f doc.Field) []string {
	switch f.Type {
	case doc.Date:
		return dateForms(f.Value)
	case doc.Country, doc.Currency:
		return nil // "DE" and "EUR" stand everywhere and say nothing
	}
	return []string{value.Compact(f.Value)}
}

// months holds the names of each month in all languages, squashed.
var months = sync.OnceValue(func() (names [12][]string) {
	for _, e := range locale.All() {
		for i, forms := range e.Months {
			names[i] = slices.Compact(slices.Sorted(slices.Values(append(names[i], strings.Fields(value.Fold(forms))...))))
		}
	}
	return names
})

func dateForms(iso string) []string {
	t, err := time.Parse(time.DateOnly, iso)
	if err != nil {
		return nil
	}
	out := []string{t.Format("02012006"), t.Format("20060102"), t.Format("212006"), t.Format("01022006"), t.Format("122006"), t.Format("020106")}
	for _, name := range months()[t.Month()-1] {
		for _, day := range []string{t.Format("2"), t.Format("02")} {
			out = append(out, fmt.Sprintf("%s%s%d", day, name, t.Year()), fmt.Sprintf("%s%s%d", name, day, t.Year()))
		}
	}
	return out
}
