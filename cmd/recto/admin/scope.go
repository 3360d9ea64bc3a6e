package admin

import (
	"flag"
	"strings"

	"github.com/recto-edge/recto/node/doc/accessscope"
)

// scopeFlags holds the flags that set the access scope of a user or an API key.
type scopeFlags struct{ types, sources string }

// register defines the flags on fs, for the given comma-separated subcommands.
func (f *scopeFlags) register(fs *flag.FlagSet, subcommands string) {
	fs.StringVar(&f.types, "types", "", subcommands+": limit access to these comma-separated document types (default: all documents)")
	fs.StringVar(&f.sources, "sources", "", subcommands+": allow access to all documents from these comma-separated sources: key:ID, user:NAME, folder:PATH, bucket:NAME or mailbox:NAME")
}

// scope returns the access scope that the flags describe.
func (f *scopeFlags) scope() accessscope.Scope {
	return accessscope.Scope{Types: strings.Split(f.types, ","), Sources: strings.Split(f.sources, ",")}.Clean()
}

// describeScope returns the types and sources of an access scope as text, or "all documents" if it is unlimited.
func describeScope(scope accessscope.Scope) string {
	if !scope.IsRestricted() {
		return "all documents"
	}
	return scope.String()
}

// describeOptionalScope is like describeScope, and treats nil as unlimited.
func describeOptionalScope(scope *accessscope.Scope) string {
	if scope == nil {
		return "all documents"
	}
	return describeScope(*scope)
}
