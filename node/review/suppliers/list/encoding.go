package list

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// readText returns the text of the file b, and records its encoding in r. name is used in errors.
func (r *Report) readText(name string, b []byte, hints charset.Hints) (string, error) {
	if _, err := charset.Canonical(hints.Chosen); err != nil {
		return "", doc.Errorf(doc.Invalid, "%w", err)
	}
	file := charset.Decode(b, hints)
	if valid, _, _ := strings.Cut(file.Text, "\ufffd"); file.Guessed && hints.Chosen != "" {
		return "", doc.Errorf(doc.Invalid, "line %d of %s is not valid in the encoding %s: choose another encoding, or correct the line",
			1+strings.Count(valid, "\n"), name, file.Encoding)
	}
	if file.Guessed || file.Encoding != charset.UTF8 || hints.Chosen != "" {
		r.Encoding = &doc.ListEncoding{Name: file.Encoding, Guessed: file.Guessed}
	}
	return file.Text, nil
}

// addEncodingExamples adds the first texts by which a user can check the encoding: the suppliers' names, then other cells.
func (r *Report) addEncodingExamples(tables []table) {
	const maxExamples = 5
	e := r.Encoding
	if e == nil {
		return
	}
	add := func(text string) {
		if len(e.Examples) < maxExamples && charset.DependsOnGuess(text) && !slices.Contains(e.Examples, abbreviate(text)) {
			e.Examples = append(e.Examples, abbreviate(text))
		}
	}
	for _, s := range r.Suppliers {
		add(s.Name)
	}
	for _, t := range tables {
		for _, row := range t.rows {
			for _, cell := range row.cells {
				if add(cell); e.Guessed && r.EncodingDoubts == nil && charset.DependsOnGuess(cell) {
					r.EncodingDoubts = []Skip{{t.sheet, row.line, abbreviate(cell), GuessedEncoding}}
				}
			}
		}
	}
}
