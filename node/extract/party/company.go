package party

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// aside is how a line begins that tells something beside the name: a branch in brackets, or
// who runs the place.
var aside = locale.NewPattern(`(?i)^(?:\(|{persons}|{owners})`)

// HeadNames gives the lines at the top of the page that may name the company,
// each with a score.
func (r *Reader) HeadNames(spec doc.FieldSpec) []page.Scored {
	head := r.head()
	first := slices.IndexFunc(head, isAddress)
	if first < 0 {
		first = len(head)
	}
	var out []page.Scored
	seen, within := 0, 0
	for i, l := range head {
		if l.kind != plainLine && l.kind != companyLine {
			continue
		}
		text, at := TrimName(l)
		if d, n := value.Counts(text); n < 2 || d > n || n < 4 && l.kind == companyLine {
			continue
		}
		s := weight.HeadLine - weight.LineAbove*float64(seen)
		seen++
		switch {
		case l.kind == companyLine:
			s += weight.LegalForm
		case Trade.MatchString(text):
			s += weight.Trade
		}
		if i > first {
			s -= weight.UnderAddress
		}
		if i == first-1 {
			s += weight.OverAddress
		}
		if i < within {
			s -= weight.NameGoesOn
		}
		if l.kind != companyLine && (aside.MatchString(text) || inAddress(head[i+1:], text)) {
			s -= weight.NameAside
		}
		box := l.Row.BoxOf(at)
		if tall := float64(box.H()) / float64(r.page.Layout.Heights[0]); tall > largeFrom {
			s += min(weight.TallNameMost, weight.TallName*(tall-1))
		}
		whole, k := l, i+1
		for ; k < len(head) && k <= first && whole.kind == plainLine; k++ {
			var ok bool
			if whole, ok = joinLine(whole, head[k]); !ok {
				break
			}
		}
		if k > i+1 && whole.Text != l.Text && !inFull(head, whole.Text) && !inFull(head, text) {
			out, within = append(out, r.joined(spec.Type, l, head[k-1], whole, at, page.Clamp(s+weight.NameJoined))), max(within, k)
		}
		if last, name := r.stack(head, i); last > i && i <= first && !inFull(head, name) && !inFull(head, text) {
			more := weight.NameStacked
			if end, _ := TrimName(head[last]); Trade.MatchString(end) && onlyTrade(end) {
				more = weight.NameJoined
			}
			out = append(out, r.joined(spec.Type, l, head[last], Line{Row: l.Row, At: l.At, Text: name}, at, page.Clamp(s+more)))
		}
		out = append(out, r.page.LineValue(spec.Type, l.Row, at, text, s))
		for _, c := range l.Row.Cells {
			if c.To-c.From < l.At.To-l.At.From && value.HasLetters(l.Row.TextOf(c), 4) {
				name, at := TrimName(lineAt(l.Row, c))
				out = append(out, r.page.LineValue(spec.Type, l.Row, at, name, max(s-weight.NameAside, weight.AnyCompany)))
			}
		}
	}
	out = append(out, r.companies(spec)...)
	out = append(out, r.imprints(spec, weight.Imprint)...)
	out = append(out, r.senders(spec)...)
	return r.page.BestOfEach(out)
}

// largeFrom is of how many usual heights letters are that stand out: capitals alone make a line a little higher.
const largeFrom = 1.3

// inFull says whether a line of the head names a company by its legal name that begins with
// a name: the sign over the shop is only a part of it then.
func inFull(head []Line, name string) bool {
	return slices.ContainsFunc(head, func(l Line) bool {
		return l.kind == companyLine && strings.HasPrefix(value.Squash(l.Text), value.Squash(name))
	})
}

// inAddress says whether an address line repeats a text: it is the place where the business is then.
func inAddress(ls []Line, text string) bool {
	place := value.Squash(text)
	return len(place) >= leastPlace && slices.ContainsFunc(ls, func(l Line) bool {
		return l.kind == addressLine && strings.Contains(value.Squash(l.Text), place)
	})
}

// leastPlace is of how many letters the name of a place is that an address repeats.
const leastPlace = 8

// stack gives the last of the short lines of one size, close over each other, that begin with
// line i, and what they say: a name that is set over several lines.
func (r *Reader) stack(head []Line, i int) (last int, name string) {
	last = i
	var parts []string
	for k := i; k < len(head) && k < i+signLines; k++ {
		text, _ := TrimName(head[k])
		large := 4*head[k].Row.Box.H() > 5*r.page.Layout.Heights[0] && head[k].Row.Box.W() <= head[i].Row.Box.W() // the rest of a line that was full
		if d, l := value.Counts(text); head[k].kind != plainLine || len(head[k].Row.Cells) > 1 || l < 2 || d > 0 || len(strings.Fields(text)) > signWords && !large || strings.ContainsAny(text, "!?") || aside.MatchString(text) {
			break
		}
		if k > i {
			above, h := head[k-1].Row.Box, head[k].Row.Box.H()
			if !sameSize(head[k-1].Row, head[k].Row) || head[k].Row.Box[1]-above[3] > h {
				break
			}
		}
		parts, last = append(parts, text), k
	}
	return last, strings.Join(parts, " ")
}

// joinLine joins two lines where the second is only the end of a name: the rest
// of an open bracket, what follows an "&", or words such as "TRADING SDN BHD".
func joinLine(a, b Line) (Line, bool) {
	if b.kind != companyLine && b.kind != plainLine {
		return a, false
	}
	text, _ := TrimName(b)
	above := strings.TrimSpace(a.Text)
	linked := strings.HasSuffix(above, "&") || strings.HasSuffix(above, "-") || endsInLink(strings.ToLower(above)) ||
		strings.HasPrefix(text, "&") || b.kind == companyLine && beginsWithLink(text)
	business, _, _ := strings.Cut(text, "(")
	opening := unclosed(text) && unclosed(b.Text) && nameless(business) == 0
	ends := onlyTrade(text) && (b.kind == companyLine || len(strings.Fields(text)) <= 3 && Trade.MatchString(text))
	begins := kindOnly.MatchString(above) && sameSize(a.Row, b.Row)
	if !unclosed(above) && !linked && !opening && !ends && !begins {
		return a, false
	}
	a.Text, a.kind = above+" "+text, b.kind
	return a, true
}

// kindOnly is a line that says nothing but the kind of business, in languages where the name stands behind it.
var kindOnly = locale.NewPattern(`(?i)^{shops}(?:\W+{wares})*$`)

// sameSize says whether two rows are printed in letters of about one size.
func sameSize(a, b *layout.Row) bool { return 4*b.Box.H() >= 3*a.Box.H() && 3*b.Box.H() <= 4*a.Box.H() }

// unclosed says whether a bracket is open at the end of s.
func unclosed(s string) bool { return strings.Count(s, "(") > strings.Count(s, ")") }

// joined makes the candidate of lines first to last, whose name is whole.
func (r *Reader) joined(ft doc.FieldType, first, last, whole Line, at layout.Span, score float64) page.Scored {
	name, _ := TrimName(whole)
	c := r.page.LineValue(ft, first.Row, at, name, score)
	c.Box = c.Box.Union(last.Row.BoxOf(last.At))
	return c
}

// onlyTrade says whether nothing but legal forms, words for a kind of business and a branch
// in brackets are in s.
func onlyTrade(s string) bool {
	whole := bracketText.ReplaceAllString(s, " ")
	return nameless(s) <= 3 || value.HasLetters(whole, 3) && nameless(whole) == 0
}

// nameless counts the letters of s beside such words.
func nameless(s string) int {
	_, n := value.Counts(Trade.ReplaceAllString(value.LegalForm.ReplaceAllString(s, " "), " "))
	return n
}

var (
	// bracketNo and endNumber are a registration number at the end of a name, in brackets and without.
	bracketNo = regexp.MustCompile(`\s*[\[({][^\[({]*\d{3,}[^\[({]*$`)
	endNumber = regexp.MustCompile(`\s+[A-Z]{0,3}\d{5,}\s?[-–·.]?\s?[A-Za-z]?$`)
	// regNumber is one behind a legal form, where a short one is nothing else either.
	regNumber = locale.NewPattern(`(?i:[\s\[({]*(?:{-register marks-}[\s.:]*)*[\s\[({]*[a-z]{0,3}\d[\d\s.]{3,}[-–]?\s?[a-z]{0,2}[\s\])}]*$)|\s[(\[]?[A-Z]{0,3}\d{4,}|\s\d[\d-]*$`)
	// behindName begins what else stands behind the name of a business.
	behindName = locale.NewPattern(`(?i)[,·|]?\s+(?:{behind names}|{capital})`)
)

// cutAddress cuts the address off a name that goes on with it on one line.
func cutAddress(s string) string {
	if name, _, ok := strings.Cut(s, " · "); ok && value.LegalForm.MatchString(name) {
		return name
	}
	parts := strings.Split(s, ", ")
	for k := 1; k < len(parts); k++ {
		if looksStreet(parts[k]) && value.HasDigit(parts[k]) {
			return strings.Join(parts[:k], ", ")
		}
	}
	return s
}

// TrimName cuts a caption, a registration number, an address and marks off a line that names a company.
func TrimName(l Line) (string, layout.Span) {
	role, text := underRole(strings.TrimSpace(l.Text))
	text = cutAddress(text)
	if loc := value.LegalForm.FindStringIndex(text); loc != nil {
		if cut := regNumber.FindStringIndex(text[loc[1]:]); cut != nil {
			text = text[:loc[1]+cut[0]]
		}
		if cut := strings.IndexAny(text[:loc[0]], ":"); cut > 0 {
			text = text[cut+1:] // "owned by: "
		}
	}
	if cut := behindName.FindStringIndex(text); cut != nil && cut[0] > 3 {
		text = text[:cut[0]]
	}
	text = bracketNo.ReplaceAllString(text, "")
	text = endNumber.ReplaceAllString(text, "")
	if i := strings.IndexByte(text, ' '); i > 0 {
		if d, n := value.Counts(text[:i]); d > 3 && n == 0 {
			text = text[i+1:]
		}
	}
	text = strings.TrimRight(strings.TrimSpace(text), ",:;-–*|=_~ ")
	text = strings.TrimLeft(text, "*-=_~|.:,;'\"`«»• ")
	at := layout.Span{From: l.At.From, To: l.At.From}
	if before, _, ok := strings.Cut(l.Text, text); ok && role != "" { // behind its caption
		at.From = min(at.From+len(strings.Fields(before)), max(l.At.From, l.At.To-1))
		at.To = at.From
	}
	for n := len(strings.Fields(text)); at.To < l.At.To && n > 0; at.To++ {
		n -= len(strings.Fields(l.Row.Tokens[at.To].Text))
	}
	if at.To == at.From {
		at = l.At
	}
	return text, at
}
