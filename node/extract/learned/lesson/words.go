package lesson

import (
	"hash/fnv"
	"maps"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
)

// Words around a candidate speak for or against it. How much each says is
// counted over vendors, and a training example is judged without its own vendor
// (leave-one-out target encoding, Micci-Barreca 2001): so the trees above see the
// words of a vendor as they will see those of one they never met.

// WordTable is how much words in a place say for a field, in log odds.
type WordTable struct {
	Words []uint32  `json:"w"` // hashes of place and word, ascending
	Says  []float32 `json:"s"`
}

// fewestVendors is from how many vendors on a word says something.
const fewestVendors = 2

// says gives what the table knows of a word; 0 for an unknown one.
func (t *WordTable) says(w uint32) float64 {
	if i, ok := slices.BinarySearch(t.Words, w); ok {
		return float64(t.Says[i])
	}
	return 0
}

// withWords gives a copy of a view with the sum, the greatest and the least of what words say.
func withWords(view []float32, words []uint32, says func(uint32) float64) []float32 {
	var sum, most, least float64
	for _, w := range words {
		s := says(w)
		sum, most, least = sum+s, max(most, s), min(least, s)
	}
	x := slices.Clone(view)
	x[wordColumn], x[wordColumn+1], x[wordColumn+2] = float32(sum), float32(most), float32(least)
	return x
}

// wordsAround gives the hashes of the words that stand around a candidate, each
// with its place: left of it, right of it, above and below; and for names and
// addresses those in it and those of the lines before and after.
func (r *Reader) wordsAround(c *page.Scored) []uint32 {
	out := make([]uint32, 0, 32)
	put := func(place, word string) {
		if word != "" && len(word) < 40 {
			h := fnv.New32a()
			h.Write([]byte(place))
			h.Write([]byte(word))
			out = append(out, h.Sum32())
		}
	}
	if isLetterheadType(c.Type) {
		r.wordsOfRun(c, put)
	}
	rw := r.Page.Layout.Rows[c.Row]
	phrase := ""
	for k, n := c.At.From-1, 0; k >= 0 && n < 8; k-- {
		w := shapeOf(rw.Tokens[k])
		if w == "" {
			continue
		}
		if n == 0 {
			put("left1 ", w)
		}
		if n < 4 {
			phrase = w + " " + phrase
			put("leftphrase ", phrase)
		}
		put("left ", w)
		n++
	}
	if phrase == "" {
		put("left1 ", "nothing")
	}
	for k, n := c.At.To, 0; k < len(rw.Tokens) && n < 3; k++ {
		if w := shapeOf(rw.Tokens[k]); w != "" {
			put("right ", w)
			n++
		}
	}
	r.wordsOver(c, -1, "above", put)
	r.wordsOver(c, 1, "below", put)
	slices.Sort(out)
	return slices.Compact(out)
}

// wordsOver puts the words of the next row above or below: those over the
// candidate, and the first of the row.
func (r *Reader) wordsOver(c *page.Scored, step int, place string, put func(place, word string)) {
	i := c.Row + step
	if i < 0 || i >= len(r.Page.Layout.Rows) || r.Page.Layout.Rows[i].Page != c.Page {
		return
	}
	rw := r.Page.Layout.Rows[i]
	h, over, inRow := r.Page.Layout.Heights[c.Page], place+" ", place+" row "
	for k, t := range rw.Tokens {
		if t.Box[0] < c.Box[2]+h && t.Box[2] > c.Box[0]-h {
			put(over, shapeOf(t))
		} else if k < 3 {
			put(inRow, shapeOf(t))
		}
	}
}

func (r *Reader) wordsOfRun(c *page.Scored, put func(place, word string)) {
	ls := r.Choices.Party.LetterheadLines()
	from, to, ok := party.LinesOf(ls, c)
	if !ok || c.Page > 0 {
		return
	}
	line := func(i int, first, rest string) {
		if i < 0 || i >= len(ls) {
			put(first, "nothing")
			return
		}
		for k, t := range ls[i].Row.Tokens {
			if w := shapeOf(t); k == 0 {
				put(first, w)
			} else {
				put(rest, w)
			}
		}
		if n := len(ls[i].Row.Tokens); n > 0 {
			put(rest+"last ", shapeOf(ls[i].Row.Tokens[n-1]))
		}
	}
	line(from-1, "before1 ", "before ")
	line(to+1, "after1 ", "after ")
	line(from, "in first1 ", "in first ")
	if to > from {
		line(to, "in last1 ", "in last ")
	}
}

// shapeOf is a word as it is counted: squashed, and digits as their number, since
// numbers of one vendor say nothing about another.
func shapeOf(t layout.Token) string {
	d, l := value.Counts(t.Squash)
	switch {
	case d == 0:
		return t.Squash
	case l == 0:
		return "#" + string(rune('0'+min(d, 9)))
	case d >= l:
		return "#a"
	}
	return "a#"
}

// wordCount is what was seen of a word with one field, by vendor.
type wordCount struct {
	yes, no float64
	vendors map[string][2]float64
}

// countWords learns what words say of field i from desks that have a label for it.
func countWords(ds []*preparedLesson, i int) map[uint32]*wordCount {
	out := map[uint32]*wordCount{}
	for _, d := range ds {
		for k, words := range d.r.featuresForField(i).words {
			yes := d.weight * float64(trees.Flag(d.right[i][k]))
			no := d.weight - yes
			for _, w := range words {
				c := out[w]
				if c == nil {
					c = &wordCount{vendors: map[string][2]float64{}}
					out[w] = c
				}
				v := c.vendors[d.Vendor]
				c.vendors[d.Vendor] = [2]float64{v[0] + yes, v[1] + no}
				c.yes, c.no = c.yes+yes, c.no+no
			}
		}
	}
	return out
}

// logOdds is what yes and no say against the rate that is usual.
func logOdds(yes, no, base float64) float64 {
	const belief = 2 // candidates, as which the usual rate counts
	p := (yes + belief*base) / (yes + no + belief)
	return (math.Log(p/(1-p)) - math.Log(base/(1-base))) / 2 // neighbouring words say much the same
}

// leastSaid is the log odds under which a word is not worth its room in a model.
const leastSaid = 0.15

// wordTable keeps what more than one vendor's words say.
func wordTable(counted map[uint32]*wordCount, base float64) *WordTable {
	t := &WordTable{}
	for _, w := range slices.Sorted(maps.Keys(counted)) {
		c := counted[w]
		if says := logOdds(c.yes, c.no, base); len(c.vendors) >= fewestVendors && math.Abs(says) > leastSaid {
			t.Words, t.Says = append(t.Words, w), append(t.Says, float32(math.Round(100*says)/100))
		}
	}
	return t
}

// without is what a word says when one vendor is left out.
func without(c *wordCount, vendor string, base float64) float64 {
	if c == nil {
		return 0
	}
	v, mine := c.vendors[vendor]
	if len(c.vendors) < fewestVendors || mine && len(c.vendors) == fewestVendors {
		return 0
	}
	return logOdds(max(0, c.yes-v[0]), max(0, c.no-v[1]), base)
}
