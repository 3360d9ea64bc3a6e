package doc

import (
	"slices"
	"strings"
)

// Channels lists the channels through which a node receives documents. An attachment has the channel archive, and a
// part of a stack has the channel batch.
var Channels = []string{"archive", "batch", KindBucket, "email", KindFolder, "http", "sample", "station"}

// IsFromSource reports whether the sender of a document belongs to source, such as bucket:scans or key:4k2m. Access
// scopes, review deadlines and the rules of language models all match sources with it.
func IsFromSource(sender, source string) bool {
	rest, ok := strings.CutPrefix(sender, source)
	return sender != "" && ok && (rest == "" || rest[0] == '/') // a shared key appends the person's name after a slash
}

// DocumentSource holds the names of one delivery of a document: its sender, its channel, and the channels of the files
// that contained it. A document has several if it was joined from several files, or delivered more than once. The nil
// value stands for a delivery that could not be looked up, which every restriction covers and no permission.
type DocumentSource []string

// Source returns the delivery of a, without the channels of the files that contained the document.
func (a Arrival) Source() DocumentSource { return DocumentSource{a.Channel, a.Sender} }

// Is reports whether the source of a rule names d. An empty source names every delivery.
func (d DocumentSource) Is(source string) bool {
	return source == "" || slices.ContainsFunc(d, func(name string) bool { return IsFromSource(name, source) })
}

// MayBeFrom reports whether a restriction with the given source applies to a document with the given deliveries.
func MayBeFrom(deliveries []DocumentSource, source string) bool {
	return source == "" || slices.ContainsFunc(deliveries, func(d DocumentSource) bool { return d == nil || d.Is(source) })
}

// NamesSources reports whether a policy rule, a spending limit or a deferral rule names a source.
func (s LLMSettings) NamesSources() bool {
	return slices.ContainsFunc(s.Policy.Rules, func(r EgressRule) bool { return r.Source != "" }) ||
		slices.ContainsFunc(s.Caps, func(c SpendingLimit) bool { return c.Source != "" }) ||
		slices.ContainsFunc(s.Wait, func(w DeferralRule) bool { return w.Source != "" })
}

// AllSources returns the deliveries of the request's document, or else only its channel.
func (r EgressRequest) AllSources() []DocumentSource {
	if len(r.Sources) == 0 {
		return []DocumentSource{{r.Source}}
	}
	return r.Sources
}
