package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// Web and e-mail addresses contain the sender's name and show where the name begins and ends.

var (
	// linked captures the domain after the prefix of a web address or the @ of an e-mail address.
	linked = pattern.New(`(?i)(?:@|\bwww\.|https?://(?:www\.)?)([\p{L}\d\-]+(?:\.[\p{L}\d\-]+)*)`)
	// bareSite captures a web address that has no "www." or scheme.
	bareSite = pattern.New(`(?:^|\s)([a-z\d\-]{5,}\.[a-z]{2,3}(?:\.[a-z]{2})?)(?:[\s.,;)]|$)`)
)

// The maximum number of letters by which a name may extend its domain.
const (
	longestForm = 5  // for an unknown legal form
	longestRest = 12 // if the page has the longer name twice
)

// domainNames returns the normalised first part of each web and e-mail domain in the document, such as "brise" for
// brise.example. The result is cached.
func (r *Reader) domainNames() []string {
	if r.domains == nil {
		r.domains = []string{}
		for _, rw := range r.page.Layout.Rows {
			for _, m := range append(linked.FindAllStringSubmatch(rw.Text, -1), bareSite.FindAllStringSubmatch(rw.Text, -1)...) {
				domain, _, _ := strings.Cut(strings.TrimPrefix(m[1], "www."), ".")
				if domain = value.Squash(domain); len(domain) > leastName {
					r.domains = append(r.domains, domain)
				}
			}
		}
	}
	return r.domains
}

// withoutDomains returns s with its web and e-mail domains removed.
func withoutDomains(s string) string {
	return bareSite.ReplaceAllString(linked.ReplaceAllString(s, " "), " ")
}

// nameInDomain reports whether a web or e-mail domain contains the name of p. Domains in a header or footer are
// the sender's.
func (r *Reader) nameInDomain(p *party) bool {
	name := value.Squash(withoutLegalForm(p.name.Text))
	return len(name) > leastName && slices.ContainsFunc(r.domainNames(), func(domain string) bool { return strings.Contains(domain, name) })
}

// matchesDomain reports whether a web or e-mail domain equals name, apart from a short suffix such as a legal
// form.
func (r *Reader) matchesDomain(name string) bool {
	own := value.Squash(name)
	return slices.ContainsFunc(r.domainNames(), func(domain string) bool {
		if !strings.HasPrefix(own, domain) {
			return false
		}
		rest := len(coreName(name)) - len(domain)
		return rest <= longestForm || rest <= longestRest && len(r.rowsWith(own)) > 1
	})
}
