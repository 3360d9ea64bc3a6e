package api

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// EncodingParameter describes the query parameter that chooses the character encoding of a text file.
func EncodingParameter() Query {
	return Query{Name: "encoding", About: "Character encoding of a text file, such as windows-1250. A byte order mark overrides it. Default: declared, UTF-8 or guessed."}
}

// ParseEncoding returns the usual name of a character encoding, or "" if name is empty. Errors: Invalid.
func ParseEncoding(name string) (string, error) {
	name, err := charset.Canonical(name)
	if err != nil {
		return "", doc.Errorf(doc.Invalid, "%w", err)
	}
	return name, nil
}
