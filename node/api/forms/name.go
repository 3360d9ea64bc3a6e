package forms

import (
	"crypto/sha256"
	"encoding/hex"
	"net/url"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/search"
)

// maxNameLength is the length of the longest name that every kind of connection accepts.
const maxNameLength = 40

const (
	typedNameField     = "typed_name" // where NewName keeps the user's text
	maxTypedNameLength = 100
)

// NewName converts the field "name" of a form that adds a connection to a name that the API and the commands accept,
// and returns it: "Scanner Inbox" becomes "scanner-inbox". It also updates the form, so that the audit log records
// the stored name. punctuation lists the characters besides the hyphen that the kind of connection allows in a name.
// A form with the field "editing" is about an existing connection, whose name is returned unchanged.
func NewName(form url.Values, punctuation string) string {
	if form.Get("editing") == "" {
		form.Set(typedNameField, strings.Join(strings.Fields(form.Get("name")), " "))
		form.Set("name", convertName(strings.TrimSpace(form.Get("name")), punctuation))
	}
	return form.Get("name")
}

// TypedName returns the name that NewName has converted, as the user typed it. It returns "" if NewName has converted none.
func TypedName(form url.Values) string {
	if form.Get("editing") != "" {
		return ""
	}
	name := []rune(form.Get(typedNameField))
	return string(name[:min(len(name), maxTypedNameLength)])
}

// NameTaken returns the error for a form that adds a connection under the name of an existing one.
func NameTaken(name string) error {
	return doc.Errorf(doc.Conflict, "the name %q is already in use: choose another name, or edit the existing entry", name)
}

// convertName returns text if it is empty or a valid name, and otherwise its words in lower-case ASCII, joined by
// hyphens. Letters of other scripts are replaced by a digest, so that different texts keep different names.
func convertName(text, punctuation string) string {
	const alphanumeric = "abcdefghijklmnopqrstuvwxyz0123456789"
	if text == "" || len(text) <= maxNameLength && strings.Trim(text, alphanumeric+"-"+punctuation) == "" && strings.Contains(alphanumeric, text[:1]) {
		return text
	}
	var words []string
	complete := true
	for word := range strings.FieldsSeq(string(search.Fold([]byte(text)))) {
		if strings.Trim(word, alphanumeric) == "" {
			words = append(words, word)
		} else {
			complete = false
		}
	}
	name := strings.Join(words, "-")
	if complete && name != "" && len(name) <= maxNameLength {
		return name
	}
	sum := sha256.Sum256([]byte(text))
	suffix := "-" + hex.EncodeToString(sum[:2])
	if name == "" {
		name = "connection"
	}
	return strings.TrimRight(name[:min(len(name), maxNameLength-len(suffix))], "-") + suffix
}
