package migrate

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
)

// This file derives codes from the texts that Recto 0.9.0 and earlier stored without one. No other code may depend on
// the wording of a message. The phrases are frozen: do not update them when a current message is reworded.

// textPattern maps the texts that match an expression to a code. Named groups become parameters.
type textPattern struct {
	code doc.WarningCode
	text *regexp.Regexp
}

// warningPatterns lists every warning that has an effect or that code looks up, and the warnings in cached pages. The
// first match decides.
var warningPatterns = sync.OnceValue(func() []textPattern {
	pattern := func(code doc.WarningCode, expr string) textPattern {
		return textPattern{code, regexp.MustCompile("(?s)" + expr)}
	}
	return []textPattern{
		pattern(doc.WarnNoTypeFits, `^no document type fits this document`),
		pattern(doc.WarnTypeSuggested, `^the document type is not certain: (?P<model>.+) suggests (?P<title>.+)`),
		pattern(doc.WarnTypeUncertain, `^the document type is not certain`),
		pattern(doc.WarnPossibleSplit, `^another document may begin on page (?P<page>\d*)`),
		pattern(doc.WarnPageUnreadable, `^could not be read: (?P<reason>.*)`),
		pattern(doc.WarnNewAccount, `^the account is not one that (?:(?P<supplier>.+) had before(?:: call them on (?P<phone>.+) before you pay)?)?`),
		pattern(doc.WarnSupplierBlocked, `^(?P<supplier>.*) is blocked in the supplier list: check whether this invoice may be paid$`),
		pattern(doc.WarnValueNotFound, `^(?P<field>.*): the entered value was not found on the pages; it is used, but nothing is learned from it$`),
		pattern(doc.WarnValueNotFound, `^(?P<field>.*): what the reviewer gave does not stand on the pages; it is used, and nothing is learned from it$`),

		pattern(doc.WarnScanTooDark, `too dark.*scan the page again$`),
		pattern(doc.WarnScanCutLeft, `left edge.*scan the page again$`),
		pattern(doc.WarnScanCutRight, `right edge.*scan the page again$`),
		pattern(doc.WarnScanEmpty, `scan the page again$`),

		pattern(doc.WarnEInvoiceDiffers, `the e-invoice data says`),
		pattern(doc.WarnEInvoiceSum, `The e-invoice does not add up`),
		pattern(doc.WarnEInvoiceTest, `The e-invoice is marked as a test`),
		pattern(doc.WarnEInvoiceUnauthorised, `^This file may not be an invoice: it lacks the tax authority's authorisation`),
		pattern(doc.WarnMaybeNotInvoice, `may not be an invoice`),
		pattern(doc.WarnInvoiceCopy, `calls itself a copy`),
		pattern(doc.WarnMRZMissing, `no machine-readable zone was found`),
		pattern(doc.WarnPNGDamaged, `a part of the picture is missing`),
		pattern(doc.WarnIncomplete, `others may be missing`),

		pattern(doc.WarnPartOmitted, `was left out`),
		pattern(doc.WarnMailTruncated, `^the e-mail is cut off or damaged`),
		pattern(doc.WarnPartTruncated, `is cut off or damaged`),

		pattern(doc.WarnFormDamaged, `^the form on this page is damaged`),
		pattern(doc.WarnHiddenText, `^(?P<count>\d+) words of hidden text were ignored`),
		pattern(doc.WarnInvisibleWords, `^(?P<count>\d+) words of the text layer cannot be seen`),
		pattern(doc.WarnTextLayerDiffers, `^the file's text layer differs`),
		pattern(doc.WarnResolutionReduced, `^the page is so large that it was read at (?P<dpi>\d+) dpi`),
		pattern(doc.WarnJPEGDamaged, `^the JPEG is damaged`),
		pattern(doc.WarnBarcodesFailed, `^barcode detection failed on this page: (?P<reason>.*)`),
	}
})

var pagePrefix = regexp.MustCompile(`^page (\d+): `)

// pairWarnings returns a warning for each of texts. The texts decide which warnings exist, because a node without
// details has changed only the texts.
func pairWarnings(texts []string, details []doc.Warning) (out []doc.Warning) {
	if slices.EqualFunc(texts, details, func(text string, w doc.Warning) bool { return text == w.Text }) {
		return details
	}
	unused := slices.Clone(details)
	for _, text := range texts {
		if i := slices.IndexFunc(unused, func(w doc.Warning) bool { return w.Text == text }); i >= 0 {
			out = append(out, unused[i])
			unused = slices.Delete(unused, i, i+1)
		} else {
			out = append(out, warningOf(text))
		}
	}
	return out
}

// warningOf returns the warning for a text that has no code. Parameters may be missing.
func warningOf(text string) doc.Warning {
	w := doc.Warning{Code: doc.WarnOther, Params: map[string]string{}, Text: text}
	if m := pagePrefix.FindStringSubmatch(text); m != nil {
		w.Params["page"], text = m[1], text[len(m[0]):]
	}
	for _, p := range warningPatterns() {
		m := p.text.FindStringSubmatch(text)
		if m == nil {
			continue
		}
		w.Code = p.code
		for i, name := range p.text.SubexpNames() {
			if name != "" && m[i] != "" {
				w.Params[name] = m[i]
			}
		}
		break
	}
	return w
}

// rejectionPrefixes maps the start of a rejection's message to its code.
var rejectionPrefixes = map[string]doc.RejectionCode{
	"it cannot be read":                                doc.RejectedUnreadable,
	"a part of it is missing":                          doc.RejectedIncomplete,
	"it was delivered before":                          doc.RejectedDuplicate,
	"it is not meant for us":                           doc.RejectedNotOurs,
	"it was replaced by a correction":                  doc.RejectedCorrected,
	"its pages belong to other documents now":          doc.RejectedResplit,
	"the account ":                                     doc.RejectedFraud,
	"the invoice that it refers to was never received": doc.RejectedMissingInvoice,
}

var documentReference = regexp.MustCompile(`^document ([0-9a-z]{26})$`)

// rejectionOf returns the rejection for a message that has no code.
func rejectionOf(message string) doc.Rejection {
	r := doc.Rejection{Code: doc.RejectedOther}
	for prefix, code := range rejectionPrefixes {
		if strings.HasPrefix(message, prefix) {
			r.Code = code
		}
	}
	_, rest, _ := strings.Cut(message, ": ")
	if m := documentReference.FindStringSubmatch(rest); m != nil {
		r.Document = doc.ID(m[1])
	} else if !slices.Contains([]doc.RejectionCode{doc.RejectedFraud, doc.RejectedMissingInvoice}, r.Code) {
		r.Note = rest
	}
	return r
}
