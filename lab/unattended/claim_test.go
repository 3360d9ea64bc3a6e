package unattended

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"math/rand/v2"
	"reflect"
	"strings"

	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/node/doc"
)

// addedProperty is printed on every claim, but the schema has it only after an administrator has added it.
const addedProperty = "dealer"

// claim is a generated document in running text, whose values only a model finds.
type claim struct {
	number, name string
	id           doc.ID
	content      []byte
	values       map[string]any

	isInBucket bool
	isErased   bool
	needsAdded bool     // it was read after addedProperty had been added
	refusal    *refusal // the provider's response to this document; nil: an answer
}

// newClaim returns the nth claim with some lines of filler. A claim that fits on a page is a PDF.
func newClaim(r *rand.Rand, n, fillerLines int) *claim {
	words := func(count int) string {
		var text []byte
		for range count {
			for range 3 {
				text = append(text, "bdfgklmnprstvz"[r.IntN(14)], "aeiou"[r.IntN(5)])
			}
			text = append(text, ' ')
		}
		return strings.TrimSpace(string(text))
	}
	c := &claim{number: fmt.Sprint("WC-", 10000+n)}
	claimant, refund, defect, dealer := "A"+words(1)+" Ltd", float64(1100+r.IntN(90000))/100, words(3), words(2)
	c.values = map[string]any{
		"claim_number": c.number, "claimant": claimant, "refund": refund, "defect": defect, addedProperty: dealer,
	}
	lines := []string{
		fmt.Sprintf("Further to %s we write for %s today.", c.number, claimant),
		fmt.Sprintf("Kindly return %.2f as the unit shows %s again.", refund, defect),
		fmt.Sprintf("%s we bought it from %s last spring.", words(2), dealer),
	}
	for range fillerLines {
		lines = append(lines, words(9))
	}
	c.name, c.content = c.number+".txt", []byte(strings.Join(lines, "\n"))
	if len(lines) < 40 {
		c.name, c.content = c.number+".pdf", paper.TextPDF(lines)
	}
	c.id = doc.IDFromDigest(sha256.Sum256(c.content))
	return c
}

// claimSchema returns the JSON Schema of claims.
func claimSchema(hasAdded bool) map[string]any {
	required := []string{"claim_number", "claimant", "defect"}
	if hasAdded {
		required = append(required, addedProperty)
	}
	properties := map[string]any{"refund": map[string]any{"type": "number"}}
	for _, name := range required {
		properties[name] = map[string]any{"type": "string"}
	}
	return map[string]any{
		"type": "object", "title": "Warranty claim", "properties": properties, "required": append(required, "refund"),
	}
}

// output is what the API, the bucket or PostgreSQL has of a document. It is zero if the document is absent.
type output struct {
	State  doc.State      `json:"state"`
	Data   map[string]any `json:"data"`
	Reason *doc.Error     `json:"reason"`
}

// verify returns an error unless o is a correct final state of c: right, erased, or failed with its true reason.
func (c *claim) verify(o output) error {
	want := maps.Clone(c.values)
	if !c.needsAdded && o.Data[addedProperty] == nil {
		delete(want, addedProperty)
	}
	var isCorrect bool
	switch {
	case c.isErased:
		isCorrect = (o.State == "" || o.State == doc.StateErased) && len(o.Data) == 0
	case o.State == doc.StateFailed:
		isCorrect = c.refusal != nil && o.Reason != nil && c.refusal.reason.MatchString(o.Reason.Message)
	default:
		isCorrect = o.State == doc.StateDone && reflect.DeepEqual(o.Data, want)
	}
	if isCorrect {
		return nil
	}
	return fmt.Errorf("%s (%s, erased: %t, refused: %t) is %+v", c.name, c.id, c.isErased, c.refusal != nil, o)
}
