package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Web and e-mail addresses contain the sender's name and show where the name begins and ends.

var (
	// linked captures the domain after the prefix of a web address or the @ of an e-mail address.
	linked = pattern.New(`(?i)(?:@|\bwww\.|https?://(?:www\.)?)([\p{L}\d\-]+(?:\.[\p{L}\d\-]+)*)`)
	// webAddress captures a whole web or e-mail address, without its path.
	webAddress = pattern.New(`(?i)((?:[\w.\-]*@|\bwww\.|https?://)[\p{L}\d\-]+(?:\.[\p{L}\d\-]+)*)`)
	// bareSite captures a web address that has no "www." or scheme.
	bareSite = pattern.New(`(?:^|\s)([a-z\d\-]{5,}\.[a-z]{2,3}(?:\.[a-z]{2})?)(?:[\s.,;)]|$)`)
	// webPart matches a word that is a web address, or as much of one as OCR has read.
	webPart = pattern.New(`\S*(?://|[a-z\d]\.co\.|[a-z\d]\.co$)\S*`)
)

// isWebAddressPart reports whether s has a part of a web address, such as ".co.", and no legal form besides.
func isWebAddressPart(s string) bool {
	return webPart.MatchString(s) && !isLegalName(webPart.ReplaceAllString(s, "site"))
}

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

// sellerDomains returns the normalised labels of the web and e-mail domains that may be the seller's, such as "brise"
// for shop.brise.example. For an address at a public e-mail provider it returns the mailbox name. The result is cached.
func (r *Reader) sellerDomains() []string {
	if r.ownDomains != nil {
		return r.ownDomains
	}
	r.ownDomains = []string{}
	for _, c := range r.cells() {
		if !r.isOuterPage(c.Row.Page, 2) || !linked.MatchString(c.Text) && !bareSite.MatchString(c.Text) ||
			c.isSoftwareCredit() || r.isInBuyerBlock(c, r.linesOfBlock(c, up)) {
			continue
		}
		for _, m := range append(webAddress.FindAllStringSubmatch(c.Text, -1), bareSite.FindAllStringSubmatch(c.Text, -1)...) {
			domain := masterdata.DomainOf(m[1])
			labels := strings.Split(domain, ".")
			if mailbox, _, public := strings.Cut(domain, "@"); public {
				labels = []string{strings.TrimRight(mailbox, "0123456789"), ""}
			}
			for _, l := range labels[:len(labels)-1] {
				if l = value.Squash(l); len(l) > len("co") && l != "com" {
					r.ownDomains = append(r.ownDomains, l)
				}
			}
		}
	}
	return r.ownDomains
}

// signsOfDomains returns the evidence that the document's web and e-mail domains give for name.
func (r *Reader) signsOfDomains(name string) (s signSet) {
	const minPrefix = 5 // letters
	words := strings.FieldsFunc(withoutLegalForm(name), func(c rune) bool { return !value.IsAlnum(c) && c != '\'' })
	if len(words) > 1 && locale.Is("name articles", words[0]) {
		words = words[1:]
	}
	core, initials := value.Squash(strings.Join(words, "")), initialsOf(words)
	for _, domain := range r.sellerDomains() {
		switch {
		case domain == core || domain == r.cores.Get(name, coreName) || domain == value.Squash(name),
			domain == r.cores.Get(strings.ReplaceAll(name, "&", "and"), coreName):
			return ownDomain
		case domain == initials, r.containsWords(name, domain) && !hasOnlyGenericWords(domain),
			min(len(core), len(domain)) >= minPrefix && (strings.Contains(domain, core) || strings.HasPrefix(core, domain)),
			len(words) > 1 && len(words[0]) >= minPrefix && strings.HasPrefix(domain, value.Squash(words[0])):
			s = similarDomain
		}
	}
	return s
}

// initialsOf returns the normalised first letters of words, without those of words such as "of".
func initialsOf(words []string) (initials string) {
	for _, w := range words {
		if w = value.Squash(w); w != "" && !isConnectorWord(w) {
			initials += w[:1]
		}
	}
	return initials
}
