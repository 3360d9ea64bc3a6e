package site

import (
	_ "embed" // of free-mail.txt
	"slices"
	"strings"
	"sync"
)

//go:embed free-mail.txt
var freeMailFile string

// freeMail are the providers at which anybody gets an address.
var freeMail = sync.OnceValue(func() []string { return strings.Fields(freeMailFile) })

// DomainOf gives what a web or mail address is known by: its domain, brise.example of https://www.brise.example/contact, or
// the whole mail address at a provider where anybody gets one. "" for none.
func DomainOf(address string) string {
	whole := strings.ToLower(strings.TrimSpace(address))
	d := whole
	if _, rest, ok := strings.Cut(d, "://"); ok {
		d = rest
	}
	at := strings.LastIndexByte(d, '@')
	if d = d[at+1:]; strings.ContainsAny(d, "/?#: ") {
		d = d[:strings.IndexAny(d, "/?#: ")]
	}
	d = strings.TrimSuffix(strings.TrimPrefix(d, "www."), ".")
	switch {
	case !strings.Contains(d, "."):
		return ""
	case !slices.Contains(freeMail(), d):
		return d
	case at > 0:
		return whole
	}
	return ""
}
