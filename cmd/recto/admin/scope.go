package admin

import (
	"flag"
	"strings"

	"github.com/recto-edge/recto/node/doc/sight"
)

// scopeFlags holds the flags that set the access scope of a user or an API key.
type scopeFlags struct{ types, sources string }

// register defines the flags on fs.
func (s *scopeFlags) register(fs *flag.FlagSet) {
	fs.StringVar(&s.types, "types", "", "document types that are visible, with commas between (default: all documents are)")
	fs.StringVar(&s.sources, "sources", "", "sources of which every document is visible, with commas between: key:ID, user:NAME, folder:PATH, bucket:NAME, mailbox:NAME")
}

// scope returns the access scope that the flags describe.
func (s *scopeFlags) scope() sight.Sight {
	return sight.Sight{Types: strings.Split(s.types, ","), Sources: strings.Split(s.sources, ",")}.Clean()
}

// describeScope returns the types and sources of an access scope as text, or "all documents" if it is unlimited.
func describeScope(s sight.Sight) string {
	if !s.Limited() {
		return "all documents"
	}
	return strings.Join(append(s.Types, s.Sources...), ", ")
}

// describeOptionalScope is like describeScope, and treats nil as unlimited.
func describeOptionalScope(s *sight.Sight) string {
	if s == nil {
		return "all documents"
	}
	return describeScope(*s)
}
