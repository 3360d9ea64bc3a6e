package party

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// IsShopName reports whether a receipt shows that name, which stands in the given row, is the name of a business: name has
// a legal form, a web address spells it, the header repeats it, or it heads the address or the contact details.
func IsShopName(text *layout.Text, name string, row *layout.Row) bool {
	if isCompany(name) && !isNameSuffix(name) || isSpelledByDomain(text, name) {
		return true
	}
	const minLetters = 3
	isPlain := classifyLine(name) == plainLine && !hasKeyword(name, "headings")
	namesTrade := Trade.MatchString(name) && !value.HasDigit(name)
	return (isPlain || namesTrade) && value.HasLetters(name, minLetters) &&
		(isRepeated(text, name) || isStraightAndLegible(row) && !hasRivalAbove(text, name, row) && headsContactDetails(text, row))
}

// FilterNames returns the ranked letterhead candidates that have evidence of being a name. A model ranks every run of lines,
// so its best candidate needs a rule, an earlier review or the wording of a name. If that candidate has none of these, its
// successor needs more than wording.
func (r *Reader) FilterNames(ranked []page.Scored) []page.Scored {
	isProposed := func(c page.Scored) bool { return c.Recalled || c.Rule > 0 }
	if len(ranked) == 0 || isProposed(ranked[0]) || r.isWordedAsName(ranked[0]) {
		return ranked
	}
	return slices.DeleteFunc(ranked, func(c page.Scored) bool {
		return !isProposed(c) && !(r.isWordedAsName(c) && IsShopName(r.page.Layout, c.Value, r.page.Layout.Rows[c.Row]))
	})
}

// isWordedAsName reports whether each line of c is plain text, has a legal form or a trade, or consists of words alone.
func (r *Reader) isWordedAsName(c page.Scored) bool {
	lines := r.LetterheadLines()
	from, to, ok := LinesOf(lines, &c)
	return ok && !slices.ContainsFunc(lines[from:to+1], func(l Line) bool {
		return !l.mayBeName() && !l.legal && !l.trade && value.HasDigit(l.Text)
	})
}

var domainName = regexp.MustCompile(`(?i)([\pL\d-]{3,})\.[a-z]{2,3}\b`)

func isSpelledByDomain(text *layout.Text, name string) bool {
	const minPrefix = 5
	name = value.Squash(name)
	return slices.ContainsFunc(text.Rows, func(row *layout.Row) bool {
		if !strings.Contains(row.Text, "@") && !strings.Contains(strings.ToLower(row.Text), "www") {
			return false
		}
		domains := domainName.FindAllStringSubmatch(strings.ReplaceAll(strings.ToLower(row.Text), "www.", ""), -1)
		return slices.ContainsFunc(domains, func(m []string) bool {
			domain := value.Squash(m[1])
			return domain == name || len(domain) >= minPrefix && strings.HasPrefix(name, domain)
		})
	})
}

// headsContactDetails reports whether row stands closely above the first address or contact line of the document.
func headsContactDetails(text *layout.Text, row *layout.Row) bool {
	const maxRows = 4 // a slogan, a branch and an owner may stand in between
	first := slices.IndexFunc(text.Rows[:min(len(text.Rows), row.Index+maxRows+1)], func(r *layout.Row) bool {
		kind := classifyLine(r.Text)
		if startsNo.MatchString(r.Text) && strings.Contains(r.Text, ", ") { // OCR may have garbled the postcode
			kind = addressLine
		}
		isBelow, hasNumber := r.Index > row.Index, value.HasDigit(r.Text)
		return kind == addressLine && (isBelow || hasNumber) || kind == contactLine && isBelow && hasNumber
	})
	return first > row.Index && !isStreetAbovePlace(row.Text, text.Rows[row.Index+1].Text)
}

// hasRivalAbove reports whether the row above name may be the name instead, so that name is a slogan or a branch.
func hasRivalAbove(text *layout.Text, name string, row *layout.Row) bool {
	if row.Index == 0 || Trade.MatchString(name) {
		return false
	}
	above := text.Rows[row.Index-1].Text
	kind := classifyLine(above)
	return (kind == plainLine || kind == companyLine) && value.HasLetters(above, leastName) && !value.HasDigit(above) &&
		!hasKeyword(above, "headings") && !strings.Contains(value.Squash(name), value.Squash(above))
}

// isRepeated reports whether a logo and another row of the header both print name.
func isRepeated(text *layout.Text, name string) bool {
	name = value.Squash(name)
	count := 0
	for _, row := range text.Rows[:min(len(text.Rows), tillRows)] {
		if strings.HasPrefix(value.Squash(row.Text), name) {
			count++
		}
	}
	return count > 1 && strings.HasPrefix(value.Squash(text.Rows[0].Text), name)
}

// isStraightAndLegible reports whether the words of row are evenly sized and clearly read, unlike fragments of a logo.
func isStraightAndLegible(row *layout.Row) bool {
	const minConfidence = 0.9
	isSlanted := 4*row.Box.W() < 5*row.Box.H() // the box of a horizontal name is much wider than high
	return !isSlanted && !slices.ContainsFunc(row.Tokens, func(t layout.Token) bool {
		return value.HasLetters(t.Text, 2) && (t.Conf > 0 && t.Conf < minConfidence || 2*t.Box.H() < row.Box.H())
	})
}
