package prose

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/value"
)

// Who signs a document is named at its end: a company over "By:", whose name under it is that of
// who signed for it, and a person beside "Name:" or a conformed "/s/" where no company stands over it.

var (
	signsFor    = locale.NewPattern(`^{signed for-}\s*:?(?:\s|_|$)`)
	overSigning = locale.NewPattern(`(?i)^(?:{signing}|/s/|_)|:$`)
	signedBy    = locale.NewPattern(`(?i)^(?:/s/|{signers}\s*:)\s*`)
)

// signingRows is how many rows over "By:" the company's name may stand, and how many under a name its
// office.
const signingRows = 4

// signers gives the names of who signs, for a repeated name of which no list tells more.
func (r *Reader) signers(spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, rw := range r.page.Layout.Rows {
		for _, at := range rw.Cells {
			switch c := (layout.Piece{Row: rw, At: at, Text: rw.TextOf(at)}); {
			case signs(c):
				over := r.column(c, -1)
				if i := slices.IndexFunc(over, func(o layout.Piece) bool { return !overSigning.MatchString(o.Text) }); i >= 0 {
					out = append(out, r.signer(spec, over[i])...)
				}
			case signedBy.MatchString(c.Text) && !slices.ContainsFunc(r.column(c, -1), signs) && !slices.ContainsFunc(r.column(c, 1), isOffice):
				c.Text = signedBy.ReplaceAllString(c.Text, "") // and not for somebody else
				out = append(out, r.signer(spec, c)...)
			}
		}
	}
	return out
}

func signs(c layout.Piece) bool    { return signsFor.MatchString(c.Text) }
func isOffice(c layout.Piece) bool { return locale.Has("officers", c.Text) }

// signer gives the name that is all of a text at the end of a cell.
func (r *Reader) signer(spec doc.FieldSpec, c layout.Piece) []page.Scored {
	end, ok := nameEnd(c.Text, 0)
	name := strings.TrimRight(c.Text[:end], ",;:"+blanks)
	if !ok || !strings.Contains(name, " ") || noName.MatchString(name) || strings.TrimSpace(c.Text[end:]) != "" {
		return nil
	}
	c.At.From = max(c.At.From, c.At.To-len(strings.Fields(c.Text)))
	return []page.Scored{r.page.LineValue(spec.Type, c.Row, c.At, name, signingScore)}
}

// column gives the cells of the rows above (step -1) or below (step 1) a cell that stand in its column, nearest first.
func (r *Reader) column(c layout.Piece, step int) []layout.Piece {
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
