package masterdata

import (
	_ "embed" // of free-mail.txt
	"slices"
	"strings"
	"sync"
)

//go:embed free-mail.txt
var freeMailFile string

// freeMail returns the domains of public e-mail providers.
var freeMail = sync.OnceValue(func() []string { return strings.Fields(freeMailFile) })

// DomainOf returns the part of a web or e-mail address that identifies a company: the domain (brise.example for
// https://www.brise.example/contact), or the whole e-mail address at a public provider. It returns "" if there is
// no such part.
func DomainOf(address string) string {
	full := strings.ToLower(strings.TrimSpace(address))
	d := full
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
		return full
	}
	return ""
}
