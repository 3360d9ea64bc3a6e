package template

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// A type that was imported from a schema has no field for the kind of document, which ConfirmedKinds would learn. An
// approval despite the question about the kind answers that question instead.

// fingerprintKind returns the fingerprint of the question about the kind, which quotes the given heading or none.
func fingerprintKind(quote string) hash {
	return hashOf(string(doc.WarnKindUnclear) + " " + fixedWords(quote))
}

// KindDismissedBy returns the name, as in doc.Result.Models, of the newest sample that was approved despite the question
// about its kind with the same quote. The sample must have the document's issuer, layout and main headings. values are the
// document's values, which explain names in large type. KindDismissedBy returns nil if there is no such sample. m may be nil.
func (m *Match) KindDismissedBy(quote string, values []string) (templates []string) {
	if m == nil || m.set.Len() == 0 {
		return nil
	}
	headings, key := heading.Read(m.page.text), fingerprintKind(quote)
	main, all := digestsOf(mainLines(headings, heading.Known{Names: values})), digestsOf(headings.Lines)
	var newest *Sample
	for _, s := range m.set.samples { // all of them, so that later reviews in the layout do not displace the answer
		if slices.Contains(s.Dismissed, key) && (newest == nil || newestFirst(s, newest) < 0) &&
			containsAll(s.Title.Lines, main) && containsAll(all, s.Title.Main) && m.hasIssuerAndLayoutOf(s) {
			newest = s
		}
	}
	if newest == nil {
		return nil
	}
	return []string{ModelPrefix + newest.Digest()}
}
