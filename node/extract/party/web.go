package party

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Web and mail addresses have the name of the sender, and say where it begins and ends.

// linked is what follows the beginning of a web address, or the @ of a mail address.
var linked = regexp.MustCompile(`(?i)(?:@|\bwww\.|https?://(?:www\.)?)([\p{L}\d\-]+(?:\.[\p{L}\d\-]+)*)`)

// How many letters a name may have behind those of its web address.
const (
	longestForm = 5  // a legal form that is not known
	longestRest = 12 // where the page has the name twice so
)

// bareSite is a web address that nothing announces.
var bareSite = regexp.MustCompile(`(?:^|\s)([a-z\d\-]{5,}\.[a-z]{2,3}(?:\.[a-z]{2})?)(?:[\s.,;)]|$)`)

// sites gives the names in web and mail addresses, as they are compared.
func (r *Reader) sites() []string {
	if r.domains == nil {
		r.domains = []string{}
		for _, rw := range r.page.Layout.Rows {
			for _, m := range append(linked.FindAllStringSubmatch(rw.Text, -1), bareSite.FindAllStringSubmatch(rw.Text, -1)...) {
				domain, _, _ := strings.Cut(strings.TrimPrefix(m[1], "www."), ".")
				if domain = value.Squash(domain); len(domain) > leastVouched {
					r.domains = append(r.domains, domain)
				}
			}
		}
	}
	return r.domains
}

// ownSite says whether the name of p stands in a web or mail address: what a letter's foot or head gives is the sender's.
func (r *Reader) ownSite(p *party) bool {
	name := value.Squash(value.LegalForm.ReplaceAllString(p.Name.Text, ""))
	return len(name) > leastVouched && slices.ContainsFunc(r.sites(), func(domain string) bool { return strings.Contains(domain, name) })
}

// hasSite says whether a web or mail address is a name, but for a legal form that may follow.
func (r *Reader) hasSite(name string) bool {
	own := value.Squash(name)
	form, most := min(len(own), len(coreOf(name))), longestForm
	if r.rowsWith(own) > 1 {
		most = longestRest
	}
	return slices.ContainsFunc(r.sites(), func(domain string) bool { return strings.HasPrefix(own, domain) && form-len(domain) <= most })
}

// overAddress gives for a name without a legal form the one that stands over an address and is that of a web or mail address on
// the page, wherever that is: some receipts say last who thanks.
func (r *Reader) overAddress(name page.Scored) page.Scored {
	if len(r.sites()) == 0 || value.LegalForm.MatchString(notLegal.ReplaceAllString(name.Value, "")) {
		return name
	}
	for i, rw := range r.page.Layout.Rows[:max(0, len(r.page.Layout.Rows)-1)] {
		next := r.page.Layout.Rows[i+1]
		if len(rw.Cells) > 1 || next.Page != rw.Page || addressScore(next.Text) < 2 || r.inBuyer(rw, r.squashed(rw)) {
			continue
		}
		if text, at := TrimName(lineAt(rw, layout.Span{To: len(rw.Tokens)})); r.hasSite(text) {
			c := r.page.LineValue(name.Type, rw, at, text, weight.NameInSite)
			if c.Method, c.Rule = name.Method, name.Rule; alikeParts(c.Value, name.Value) {
				break
			}
			return c
		}
	}
	return name
}

// named is a part of a line that may be a name, as at the foot of a letter.
var named = regexp.MustCompile(`[^|·•:;,\s][^|·•:;,]*`)

// asSite gives a name in full where a web or mail address on the page says how it goes on: with what stands before it or under it,
// and a legal form that may not be known.
func (r *Reader) asSite(name page.Scored) page.Scored {
	if len(r.sites()) == 0 || value.LegalForm.MatchString(name.Value) && r.hasSite(name.Value) {
		return name
	}
	best, own := name, value.Squash(name.Value)
	for _, rw := range r.page.Layout.Rows {
		for _, c := range rw.Cells {
			text := rw.TextOf(c)
			for _, m := range named.FindAllStringIndex(text, -1) {
				at := rw.SpanAt(rw.Starts[c.From]+m[0], rw.Starts[c.From]+m[1])
				full := strings.TrimSpace(text[m[0]:m[1]])
				if below := r.column(rw, c, 1, 1); at == c && len(below) > 0 && !r.hasSite(full) {
					full += " " + below[0].Text
				}
				if len(full) > len(best.Value) && strings.Contains(value.Squash(full), own) && !value.HasDigit(full) && r.hasSite(full) && !contact.MatchString(full) && !bareSite.MatchString(full) {
					best = r.instead(name, rw, at, full)
				}
			}
		}
	}
	return best
}

// withoutLogo cuts off a character before a name that its web address has without it: a part of the logo was read as one.
func (r *Reader) withoutLogo(name page.Scored) page.Scored {
	mark, rest, _ := strings.Cut(name.Value, " ")
	if utf8.RuneCountInString(mark) != 1 || name.At.To-name.At.From < 2 || !slices.Contains(r.sites(), coreOf(rest)) {
		return name
	}
	return r.instead(name, r.page.Layout.Rows[name.Row], layout.Span{From: name.At.From + 1, To: name.At.To}, rest)
}
