package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// Web and mail addresses have the name of the sender, and say where it begins and ends.

var (
	// linked is what follows the beginning of a web address, or the @ of a mail address.
	linked = pattern.New(`(?i)(?:@|\bwww\.|https?://(?:www\.)?)([\p{L}\d\-]+(?:\.[\p{L}\d\-]+)*)`)
	// bareSite is a web address that nothing announces.
	bareSite = pattern.New(`(?:^|\s)([a-z\d\-]{5,}\.[a-z]{2,3}(?:\.[a-z]{2})?)(?:[\s.,;)]|$)`)
)

// How many letters a name may have behind those of its web address.
const (
	longestForm = 5  // a legal form that is not known
	longestRest = 12 // where the page has the name twice so
)

// sites gives the names in web and mail addresses, as they are compared.
func (r *Reader) sites() []string {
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

// withoutSites cuts web and mail addresses out of a text.
func withoutSites(s string) string {
	return bareSite.ReplaceAllString(linked.ReplaceAllString(s, " "), " ")
}

// ownSite says whether the name of p stands in a web or mail address: what a letter's foot or head gives is the sender's.
func (r *Reader) ownSite(p *party) bool {
	name := value.Squash(withoutForm(p.name.Text))
	return len(name) > leastName && slices.ContainsFunc(r.sites(), func(domain string) bool { return strings.Contains(domain, name) })
}

// hasSite says whether a web or mail address is a name, but for a legal form that may follow.
func (r *Reader) hasSite(name string) bool {
	own := value.Squash(name)
	return slices.ContainsFunc(r.sites(), func(domain string) bool {
		if !strings.HasPrefix(own, domain) {
			return false
		}
		rest := len(coreOf(name)) - len(domain)
		return rest <= longestForm || rest <= longestRest && len(r.rowsWith(own)) > 1
	})
}
