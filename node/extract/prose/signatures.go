package prose

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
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
			text := rw.TextOf(at)
			switch {
			case signsFor.MatchString(text):
				if over, c, ok := r.cellOver(rw, rw.BoxOf(at)); ok {
					out = append(out, r.signer(spec, over, c, 0)...)
				}
			case signedBy.MatchString(text) && !r.forOther(rw, rw.BoxOf(at)):
				out = append(out, r.signer(spec, rw, at, len(signedBy.FindString(text)))...)
			}
		}
	}
	return out
}

// signer gives the name that a cell says from a byte on.
func (r *Reader) signer(spec doc.FieldSpec, rw *layout.Row, at layout.Span, skip int) []page.Scored {
	text := rw.TextOf(at)[skip:]
	end, ok := nameEnd(text, 0)
	name := strings.TrimRight(text[:end], ",;:"+blanks)
	if !ok || !strings.Contains(name, " ") || noName.MatchString(name) || strings.TrimSpace(text[end:]) != "" {
		return nil
	}
	for at.From < at.To-1 && !strings.HasPrefix(rw.TextOf(at), text) {
		at.From++
	}
	return []page.Scored{r.page.LineValue(spec.Type, rw, at, name, signingScore)}
}

// cellOver gives the nearest cell above a box, in its column, that is no part of the signing.
func (r *Reader) cellOver(rw *layout.Row, b doc.Box) (*layout.Row, layout.Span, bool) {
	for i, n := rw.Index-1, 0; i >= 0 && n < signingRows && r.page.Layout.Rows[i].Page == rw.Page; i, n = i-1, n+1 {
		over := r.page.Layout.Rows[i]
		for _, c := range over.Cells {
			if o := over.BoxOf(c); o[0] < b[2] && o[2] > b[0] && !overSigning.MatchString(over.TextOf(c)) {
				return over, c, true
			}
		}
	}
	return nil, layout.Span{}, false
}

// forOther says whether who signs at a box signs for somebody else: "By:" stands over it, or an
// office under it.
func (r *Reader) forOther(rw *layout.Row, b doc.Box) bool {
	for i := max(rw.Index-signingRows, 0); i <= min(rw.Index+signingRows, len(r.page.Layout.Rows)-1); i++ {
		near := r.page.Layout.Rows[i]
		if near.Page != rw.Page {
			continue
		}
		for _, c := range near.Cells {
			if o := near.BoxOf(c); o[0] >= b[2] || o[2] <= b[0] {
				continue
			}
			text := near.TextOf(c)
			if i <= rw.Index && signsFor.MatchString(text) || i > rw.Index && locale.Has("officers", text) {
				return true
			}
		}
	}
	return false
}
