package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// GuessedEncoding is the doubt about a value whose characters depend on a guessed encoding. It is a failed check, so
// that a table cell keeps it, and no cross-check or language model outweighs it.
var GuessedEncoding = define(Reason{Code: "code-page", By: doc.ByCheck, Effect: doc.EffectContradicts, check: "code-page",
	Text: "The character encoding of the file was guessed, so characters may be wrong."})

// DoubtGuessedText returns a copy of fs, the fields of a file whose encoding was guessed, with GuessedEncoding on each
// value, cell and part that has a character outside ASCII, and on its table. It can be repeated after the values have changed.
func DoubtGuessedText(fs []doc.Field) []doc.Field {
	fs = slices.Clone(fs)
	for i := range fs {
		f := &fs[i]
		a := load(f)
		if a.reader == doc.ByReviewer || a.reader == doc.BySupplierList {
			continue
		}
		applies := charset.DependsOnGuess(f.Value)
		f.Rows, f.Parts = slices.Clone(f.Rows), DoubtGuessedText(f.Parts)
		for r, row := range f.Rows {
			f.Rows[r] = DoubtGuessedText(row)
			applies = applies || slices.ContainsFunc(f.Rows[r], hasGuessedText)
		}
		if applies {
			Record(f, GuessedEncoding)
		} else {
			Withdraw(f, GuessedEncoding.check)
		}
	}
	return fs
}

func hasGuessedText(f doc.Field) bool { return slices.Contains(f.FailedChecks, GuessedEncoding.check) }
