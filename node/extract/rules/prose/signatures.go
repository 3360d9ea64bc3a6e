package prose

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Signatories are named at the end of a document. A company appears above "By:", and the name under that is its
// representative's. A person appears next to "Name:" or a conformed signature "/s/" with no company above.

var (
	signsFor    = locale.NewPattern(`^{signed for-}\s*:?(?:\s|_|$)`)
	overSigning = locale.NewPattern(`(?i)^(?:{signing}|/s/|_)|:$`)
	signedBy    = locale.NewPattern(`(?i)^(?:/s/|{signers}\s*:)\s*`)
)

// signingRows is the maximum number of rows between a company name and "By:" below it, and between a person's name
// and the job title below it.
const signingRows = 4

// signers returns the names in the document's signature blocks as candidates for the field that spec defines. It
// is the fallback for a field that lists the parties to a contract, if the text has no such list.
func (r *Reader) signers(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.page.Layout.Rows {
		for _, at := range rw.Cells {
			switch c := (layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}); {
			case isSignedForLabel(c):
				over := r.cellsInColumn(c, -1)
				if i := slices.IndexFunc(over, func(o layout.Piece) bool { return !overSigning.MatchString(o.Text) }); i >= 0 {
					out = append(out, r.signerCandidate(spec, over[i])...)
				}
			case signedBy.MatchString(c.Text) && !slices.ContainsFunc(r.cellsInColumn(c, -1), isSignedForLabel) && !slices.ContainsFunc(r.cellsInColumn(c, 1), hasOfficerTitle):
				c.Text = signedBy.ReplaceAllString(c.Text, "") // the person signs on their own behalf
				out = append(out, r.signerCandidate(spec, c)...)
			}
		}
	}
	return out
}

// isSignedForLabel reports whether c starts with a label such as "By:".
func isSignedForLabel(c layout.Piece) bool { return signsFor.MatchString(c.Text) }
func hasOfficerTitle(c layout.Piece) bool  { return locale.Has("officers", c.Text) }

// signerCandidate turns text from a signature block into a candidate for the name field that spec defines. c.Text
// is the text, which ends its cell. The result has one element if the text is exactly one name of several words.
// Otherwise it is nil.
func (r *Reader) signerCandidate(spec doc.FieldSpec, c layout.Piece) []page.Scored {
	end, ok := nameEnd(c.Text, 0)
	name := strings.TrimRight(c.Text[:end], ",;:"+blanks)
	if !ok || !strings.Contains(name, " ") || noName.MatchString(name) || strings.TrimSpace(c.Text[end:]) != "" {
		return nil
	}
	c.At.From = max(c.At.From, c.At.To-len(strings.Fields(c.Text)))
	return []page.Scored{r.page.LineValue(spec.Type, c.Row, c.At, name, signingScore)}
}

// cellsInColumn returns the cells directly above or below the cell c, nearest first. step is -1 to look upwards or
// 1 to look downwards. It looks at most signingRows rows away, on the same page.
func (r *Reader) cellsInColumn(c layout.Piece, step int) []layout.Piece {
	var out []layout.Piece
	rows, b := r.page.Layout.Rows, c.Row.BoxOf(c.At)
	for i := c.Row.Index + step; i >= 0 && i < len(rows) && rows[i].Page == c.Row.Page && value.Abs(i-c.Row.Index) <= signingRows; i += step {
		for _, at := range rows[i].Cells {
			if o := rows[i].BoxOf(at); o[0] < b[2] && o[2] > b[0] {
				out = append(out, layout.Piece{Row: rows[i], At: at, Text: rows[i].TextOf(at)})
			}
		}
	}
	return out
}
