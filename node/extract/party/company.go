package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// HeadNames gives what may name the company of a paper that has no address under its name, each with a score.
func (r *Reader) HeadNames(spec doc.FieldSpec) []page.Scored {
	head := r.head()
	first := slices.IndexFunc(head, isAddress)
	if first < 0 {
		first = len(head)
	}
	var out []page.Scored
	seen, joined := 0, -1 // names above; the last line that goes on with one of them
	for i, l := range head {
		name := l.name()
		if d, n := value.Counts(name.Text); !l.mayName() || n < 2 || d > n || n < leastName && l.kind == companyLine {
			continue
		}
		s := r.weigh(head, i, first, name) - weight.LineAbove*float64(seen)
		seen++
		if i <= joined {
			s -= weight.NameGoesOn
		}
		// offer gives the name with the lines down to the last one, unless it is the beginning of a legal name.
		offer := func(last int, more float64) bool {
			whole := l.saying(joinNames(head[i : last+1])).name().Text
			if last == i || i > first || inFull(head, whole) || inFull(head, name.Text) {
				return false
			}
			c := r.candidate(spec.Type, name.saying(whole), page.Clamp(s+more))
			c.Box = c.Box.Union(head[last].box())
			out = append(out, c)
			return true
		}
		if last := endOfName(head, i); offer(last, weight.NameJoined) {
			joined = max(joined, last)
		}
		if last := r.endOfStack(head, i); endsName(head[last].name().Text) {
			offer(last, weight.NameJoined)
		} else {
			offer(last, weight.NameStacked)
		}
		out = append(out, r.candidate(spec.Type, name, s))
		for _, c := range l.Row.Cells {
			if cell := pieceAt(l.Row, c); c.To-c.From < l.At.To-l.At.From && value.HasLetters(cell.Text, leastName) {
				out = append(out, r.candidate(spec.Type, cell.name(), max(s-weight.NameAside, weight.AnyCompany)))
			}
		}
	}
	return r.page.BestOfEach(slices.Concat(out, r.companies(spec, weight.Imprint), r.senders(spec)))
}

// largeFrom is of how many usual heights letters are that stand out: capitals alone make a line a little higher.
const largeFrom = 1.3

// weigh scores the name on line i of a head whose address begins at line first.
func (r *Reader) weigh(head []Line, i, first int, name piece) float64 {
	s, company := weight.HeadLine, head[i].kind == companyLine
	switch {
	case company:
		s += weight.LegalForm
	case Trade.MatchString(name.Text):
		s += weight.Trade
	}
	switch {
	case i > first:
		s -= weight.UnderAddress
	case i == first-1:
		s += weight.OverAddress
	}
	if !company && (isAside(name.Text) || inAddress(head[i+1:], name.Text)) {
		s -= weight.NameAside
	}
	if tall := float64(name.box().H()) / float64(r.page.Layout.Heights[0]); tall > largeFrom {
		s += min(weight.TallNameMost, weight.TallName*(tall-1))
	}
	return s
}

// isAside says whether a line tells something beside the name: a branch in brackets, or who runs the place.
func isAside(s string) bool { return strings.HasPrefix(s, "(") || begins(s, "persons", "owners") }

// inFull says whether a line of the head names a company by its legal name that begins with
// a name: the sign over the shop is only a part of it then.
func inFull(head []Line, name string) bool {
	return slices.ContainsFunc(head, func(l Line) bool {
		return l.kind == companyLine && strings.HasPrefix(value.Squash(l.Text), value.Squash(name))
	})
}

// leastPlace is of how many letters the name of a place is that an address repeats.
const leastPlace = 8

// inAddress says whether an address line repeats a text: it is the place where the business is then.
func inAddress(ls []Line, text string) bool {
	return len(value.Squash(text)) >= leastPlace && slices.ContainsFunc(ls, func(l Line) bool { return isAddress(l) && holds(l.Text, text) })
}

// joinNames gives what lines say as one name.
func joinNames(ls []Line) string {
	text := ls[0].Text
	for _, l := range ls[1:] {
		text += " " + l.name().Text
	}
	return text
}

// endOfName gives the last line of the name that begins on line i, by its words. A legal form ends it.
func endOfName(head []Line, i int) int {
	last := i
	for head[last].kind == plainLine && lineOf(head, last+1).mayName() && goesOn(joinNames(head[i:last+1]), head[last+1].name().Text) {
		last++
	}
	return last
}

// endOfStack gives the same by its print: the last line of a sign. In large letters a line may have more words, if it is no
// wider than the first: it is the rest of one that was full.
func (r *Reader) endOfStack(head []Line, i int) int {
	fits := func(l Line) bool {
		return l.kind == plainLine && (isShort(l) || r.isLarge(l.Row.Box.H()) && l.Row.Box.W() <= head[i].Row.Box.W())
	}
	last := i
	for last+1 < min(len(head), i+signLines) && fits(head[last]) && fits(head[last+1]) && oneSign(head[last], head[last+1]) {
		last++
	}
	return last
}
