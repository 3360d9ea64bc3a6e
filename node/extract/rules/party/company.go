package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// LetterheadNames returns ranked candidates for the issuing company's name, for documents that have no address block
// below the name.
func (r *Reader) LetterheadNames(spec doc.FieldSpec) []page.Scored {
	head := r.receiptHeader()
	first := slices.IndexFunc(head, isAddress)
	if first < 0 {
		first = len(head)
	}
	var out []page.Scored
	seen, joined := 0, -1 // names seen above; last line joined to one of them
	for i, l := range head {
		name := l.name()
		if d, n := value.Counts(name.Text); !l.mayBeName() || n < 2 || d > n || n < leastName && l.kind == companyLine {
			continue
		}
		s := r.scoreHeadName(head, i, first, name) - weight.LineAbove*float64(seen)
		seen++
		if i <= joined {
			s -= weight.NameGoesOn
		}
		// offer adds the name joined with the lines down to last, unless it is the start of a legal name.
		addJoined := func(last int, bonus float64) bool {
			fullName := l.withText(joinNames(head[i : last+1])).name().Text
			if last == i || i > first || isPrefixOfLegalName(head, fullName) || isPrefixOfLegalName(head, name.Text) {
				return false
			}
			c := r.candidate(spec.Type, name.withText(fullName), page.Clamp(s+bonus))
			c.Box = c.Box.Union(head[last].box())
			out = append(out, c)
			return true
		}
		if last := endOfName(head, i); addJoined(last, weight.NameJoined) {
			joined = max(joined, last)
		}
		if last := r.endOfShopSign(head, i); isNameSuffix(head[last].name().Text) {
			addJoined(last, weight.NameJoined)
		} else {
			addJoined(last, weight.NameStacked)
		}
		out = append(out, r.candidate(spec.Type, name, s))
		for _, c := range l.Row.Cells {
			if cell := pieceAt(l.Row, c); c.To-c.From < l.At.To-l.At.From && value.HasLetters(cell.Text, leastName) {
				out = append(out, r.candidate(spec.Type, cell.name(), max(s-weight.NameAside, weight.AnyCompany)))
			}
		}
	}
	return r.page.BestPerValue(slices.Concat(out, r.legalNameCandidates(spec, weight.Imprint), r.returnAddressCandidates(spec)))
}

// largeTypeRatio is the multiple of the median text height at which type counts as large. Capitals alone make a
// line slightly taller.
const largeTypeRatio = 1.3

// scoreHeadName scores how likely name is to be the name of the company that issued the document. head holds the
// lines of the letterhead, and name is on head[i]. addressStart is the index of the line on which the address
// begins.
func (r *Reader) scoreHeadName(head []Line, i, addressStart int, name piece) float64 {
	s, company := weight.HeadLine, head[i].kind == companyLine
	switch {
	case company:
		s += weight.LegalForm
	case Trade.MatchString(name.Text):
		s += weight.Trade
	}
	switch {
	case i > addressStart:
		s -= weight.UnderAddress
	case i == addressStart-1:
		s += weight.OverAddress
	}
	if !company && (isNameAnnotation(name.Text) || isRepeatedInAddress(head[i+1:], name.Text)) {
		s -= weight.NameAside
	}
	if tall := float64(name.box().H()) / float64(r.page.Layout.Heights[0]); tall > largeTypeRatio {
		s += min(weight.TallNameMost, weight.TallName*(tall-1))
	}
	return s
}

// isNameAnnotation reports whether s only annotates a name: a branch in brackets, or the proprietor.
func isNameAnnotation(s string) bool {
	return strings.HasPrefix(s, "(") || beginsWithKeyword(s, "persons", "owners")
}

// isPrefixOfLegalName reports whether name is only a short form of a company name in head, the lines of a
// letterhead. This is the case if a line has a name with a legal form that starts with name, such as "Ash Motors
// GmbH" for "Ash".
func isPrefixOfLegalName(head []Line, name string) bool {
	return slices.ContainsFunc(head, func(l Line) bool {
		return l.kind == companyLine && strings.HasPrefix(value.Squash(l.Text), value.Squash(name))
	})
}

// minPlaceLen is the minimum length of a place name that an address repeats.
const minPlaceLen = 8

// isRepeatedInAddress reports whether an address line in ls contains text, in which case text is the location of
// the business rather than its name.
func isRepeatedInAddress(ls []Line, text string) bool {
	return len(value.Squash(text)) >= minPlaceLen && slices.ContainsFunc(ls, func(l Line) bool { return isAddress(l) && containsNormalised(l.Text, text) })
}

// joinNames joins the text of ls into one name.
func joinNames(ls []Line) string {
	text := ls[0].Text
	for _, l := range ls[1:] {
		text += " " + l.name().Text
	}
	return text
}

// endOfName returns the index of the last line of a company name that starts at head[i], a line of the letterhead.
// It judges by the wording; for example, a legal form such as GmbH ends the name.
func endOfName(head []Line, i int) int {
	last := i
	for head[last].kind == plainLine && lineAt(head, last+1).mayBeName() && nameContinues(joinNames(head[i:last+1]), head[last+1].name().Text) {
		last++
	}
	return last
}

// endOfShopSign returns the index of the last line of a business name that is printed as a banner over several
// lines. The name starts at head[i], a line of the letterhead. It judges by type size and line length. Each line
// must be short, or else be in large type and no wider than the first line.
func (r *Reader) endOfShopSign(head []Line, i int) int {
	fits := func(l Line) bool {
		return l.kind == plainLine && (isShort(l.Text) || r.isLarge(l.Row.Box.H()) && l.Row.Box.W() <= head[i].Row.Box.W())
	}
	last := i
	for last+1 < min(len(head), i+signLines) && fits(head[last]) && fits(head[last+1]) && inSameBanner(head[last], head[last+1]) {
		last++
	}
	return last
}
