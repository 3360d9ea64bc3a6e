package accept

import (
	"fmt"
	"maps"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// checkSentences describes the outcomes of the named checks. A key is the name of a check and its outcome. The keys
// that begin with "equation" and "other" cover all remaining checks, whose name replaces %s.
var checkSentences = map[string]string{
	"found-on-page_passed":         "The value is printed on the page.",
	"found-on-page_failed":         "This value is not on the page.",
	"not-on-page_passed":           "The value that the reviewer entered is not on the page.",
	"not-on-page_withdrawn":        "The value has since been located on the page.",
	"spelling_passed":              "The spelling differs from the printed text, and was corrected.",
	"derived_passed":               "The value is inferred from the page.",
	"proven_passed":                "Other details confirm the value.",
	"proven_withdrawn":             "The earlier confirmation no longer applies, because related values have changed.",
	"sum_passed":                   "The value is part of a sum that adds up.",
	"sum_failed":                   "The value is part of a sum that does not add up.",
	"sum_withdrawn":                "The earlier check of the sum no longer applies, because an amount has changed.",
	"product_passed":               "Quantity × price gives the line total.",
	"product_failed":               "Quantity × price gives a different amount.",
	"product_withdrawn":            "The earlier check of quantity × price no longer applies, because the row has changed.",
	"iban_passed":                  "The check digits of the IBAN are valid.",
	"iban_failed":                  "The check digits of the IBAN are wrong.",
	"vat_passed":                   "This is a well-formed VAT number.",
	"vat_failed":                   "This is not a valid VAT number.",
	"pattern_passed":               "The value has the required format.",
	"pattern_failed":               "The value does not have the required format.",
	"check-digit_passed":           "The check digit is valid.",
	"check-digit_failed":           "The check digit is wrong.",
	"check-digits_passed":          "The check digits are valid.",
	"check-digits_failed":          "The check digits are wrong.",
	"composite-check-digit_passed": "The overall check digit of the machine-readable zone is valid.",
	"composite-check-digit_failed": "The overall check digit of the machine-readable zone is wrong.",
	"one-person_failed":            "The document seems to show more than one person.",
	"decoded_passed":               "The barcode was read completely.",
	"format_failed":                "The e-invoice states the value in an invalid format.",
	"code-page_failed":             "The character encoding of the file was guessed, so characters may be wrong.",
	"vendor_passed":                "The value or its position matches a confirmed document of this supplier.",
	"template_passed":              "The value is where it was on a confirmed document with the same layout.",
	"same-form_passed":             "This field was read correctly on the latest documents with the same layout.",
	"account-changed_failed":       "This is not the supplier's account on file.",
	"account-changed_withdrawn":    "The earlier objection to the account no longer applies.",
	"model-agrees_passed":          "A language model read the same value.",
	"usual_passed":                 "Nearly all of your documents have this value.",
	"approved_passed":              "A reviewer looked at the value and left it unchanged.",
	"equation_passed":              "The amounts add up: %s.",
	"equation_failed":              "The amounts do not add up: %s.",
	"other_passed":                 "A check passed: %s.",
	"other_failed":                 "A check failed: %s.",
	"other_noted":                  "Further evidence was recorded: %s.",
	"stored_adjusted":              "The confidence was adjusted by reviews, or because the value is unverified.",
	"other_withdrawn":              "An earlier check no longer applies, because a value has changed: %s.",
}

var outcomeSuffixes = map[doc.Effect]string{
	doc.EffectSupports: "_passed", doc.EffectContradicts: "_failed", doc.EffectWithdraws: "_withdrawn",
}

// Sentences returns all English sentences that an Explanation can contain, by their keys. The web interface translates
// them under the same keys.
func Sentences() map[string]string {
	out := maps.Clone(checkSentences)
	maps.Copy(out, missingSentences)
	for _, r := range policy {
		out[r.Key()] = r.Text
	}
	for _, r := range reasons {
		out[r.Code] = r.Text
	}
	return out
}

// Key returns the key of the rule's text in Sentences.
func (r Rule) Key() string { return "rule_" + r.Code }

// describeEvidence returns the sentence for e, which is not a proposal, and its key in Sentences.
func describeEvidence(e doc.Evidence) (key, text string) {
	if r := inkDoubts[e.Reason]; r != nil && e.Effect == doc.EffectContradicts { // the stored check of a table cell
		return r.Code, r.Text
	}
	if r := reasonsByCode[e.Reason]; r != nil && (r.Effect == e.Effect || r.Effect == doc.EffectDoubts && e.By == doc.ByStoredResult) {
		// also a check that is named after its reason
		return r.Code, r.Text
	}
	suffix, known := outcomeSuffixes[e.Effect]
	if !known { // a reason of a later release
		return "other_noted", fmt.Sprintf(checkSentences["other_noted"], e.Reason)
	}
	if text, ok := checkSentences[e.Reason+suffix]; ok && e.Reason != "equation" && e.Reason != "other" {
		return e.Reason + suffix, text
	}
	key = "other" + suffix
	if strings.Contains(e.Reason, "=") && e.Effect != doc.EffectWithdraws {
		key = "equation" + suffix
	}
	return key, fmt.Sprintf(checkSentences[key], e.Reason)
}
