package doc

import (
	"regexp"
	"slices"
	"strings"
	"sync"
)

// This file derives codes from the texts that Recto 0.9.0 and earlier stored without one. No other code may depend on
// the wording of a message. The phrases are frozen: do not update them when a current message is reworded.

// legacyPattern maps the texts that match an expression to a code. Named groups become parameters.
type legacyPattern struct {
	code WarningCode
	text *regexp.Regexp
}

// legacyWarnings lists every warning that has an effect or that code looks up, and the warnings in cached pages. The
// first match decides.
var legacyWarnings = sync.OnceValue(func() []legacyPattern {
	pattern := func(code WarningCode, expr string) legacyPattern {
		return legacyPattern{code, regexp.MustCompile("(?s)" + expr)}
	}
	return []legacyPattern{
		pattern(WarnNoTypeFits, `^no document type fits this document`),
		pattern(WarnTypeSuggested, `^the document type is not certain: (?P<model>.+) suggests (?P<title>.+)`),
		pattern(WarnTypeUncertain, `^the document type is not certain`),
		pattern(WarnPossibleSplit, `^another document may begin on page (?P<page>\d*)`),
		pattern(WarnPageUnreadable, `^could not be read: (?P<reason>.*)`),
		pattern(WarnNewAccount, `^the account is not one that (?:(?P<supplier>.+) had before(?:: call them on (?P<phone>.+) before you pay)?)?`),
		pattern(WarnSupplierBlocked, `^(?P<supplier>.*) is blocked in the supplier list: check whether this invoice may be paid$`),
		pattern(WarnValueNotFound, `^(?P<field>.*): the entered value was not found on the pages; it is used, but nothing is learned from it$`),
		pattern(WarnValueNotFound, `^(?P<field>.*): what the reviewer gave does not stand on the pages; it is used, and nothing is learned from it$`),

		pattern(WarnScanTooDark, `too dark.*scan the page again$`),
		pattern(WarnScanCutLeft, `left edge.*scan the page again$`),
		pattern(WarnScanCutRight, `right edge.*scan the page again$`),
		pattern(WarnScanEmpty, `scan the page again$`),

		pattern(WarnEInvoiceDiffers, `the e-invoice data says`),
		pattern(WarnEInvoiceSum, `The e-invoice does not add up`),
		pattern(WarnEInvoiceTest, `The e-invoice is marked as a test`),
		pattern(WarnEInvoiceUnauthorised, `^This file may not be an invoice: it lacks the tax authority's authorisation`),
		pattern(WarnMaybeNotInvoice, `may not be an invoice`),
		pattern(WarnInvoiceCopy, `calls itself a copy`),
		pattern(WarnMRZMissing, `no machine-readable zone was found`),
		pattern(WarnPNGDamaged, `a part of the picture is missing`),
		pattern(WarnIncomplete, `others may be missing`),

		pattern(WarnPartOmitted, `was left out`),
		pattern(WarnMailTruncated, `^the e-mail is cut off or damaged`),
		pattern(WarnPartTruncated, `is cut off or damaged`),

		pattern(WarnFormDamaged, `^the form on this page is damaged`),
		pattern(WarnHiddenText, `^(?P<count>\d+) words of hidden text were ignored`),
		pattern(WarnInvisibleWords, `^(?P<count>\d+) words of the text layer cannot be seen`),
		pattern(WarnTextLayerDiffers, `^the file's text layer differs`),
		pattern(WarnResolutionReduced, `^the page is so large that it was read at (?P<dpi>\d+) dpi`),
		pattern(WarnJPEGDamaged, `^the JPEG is damaged`),
		pattern(WarnBarcodesFailed, `^barcode detection failed on this page: (?P<reason>.*)`),
	}
})

var legacyPagePrefix = regexp.MustCompile(`^page (\d+): `)

// legacyWarning returns the warning for a text that has no code. Parameters may be missing.
func legacyWarning(text string) Warning {
	w := Warning{Code: WarnOther, Text: text}
	if m := legacyPagePrefix.FindStringSubmatch(text); m != nil {
		w, text = w.withParam("page", m[1]), text[len(m[0]):]
	}
	for _, p := range legacyWarnings() {
		m := p.text.FindStringSubmatch(text)
		if m == nil {
			continue
		}
		w.Code = p.code
		for i, name := range p.text.SubexpNames() {
			if name != "" && m[i] != "" {
				w = w.withParam(name, m[i])
			}
		}
		break
	}
	return w
}

// legacyRejections maps the start of a rejection's message to its code.
var legacyRejections = map[string]RejectionCode{
	"it cannot be read":                                RejectedUnreadable,
	"a part of it is missing":                          RejectedIncomplete,
	"it was delivered before":                          RejectedDuplicate,
	"it is not meant for us":                           RejectedNotOurs,
	"it was replaced by a correction":                  RejectedCorrected,
	"its pages belong to other documents now":          RejectedResplit,
	"the account ":                                     RejectedFraud,
	"the invoice that it refers to was never received": RejectedMissingInvoice,
}

var legacyReference = regexp.MustCompile(`^document ([0-9a-z]{26})$`)

// legacyRejection returns the rejection for a message that has no code.
func legacyRejection(message string) Rejection {
	r := Rejection{Code: RejectedOther}
	for prefix, code := range legacyRejections {
		if strings.HasPrefix(message, prefix) {
			r.Code = code
		}
	}
	_, rest, _ := strings.Cut(message, ": ")
	if m := legacyReference.FindStringSubmatch(rest); m != nil {
		r.Document = ID(m[1])
	} else if !slices.Contains([]RejectionCode{RejectedFraud, RejectedMissingInvoice}, r.Code) {
		r.Note = rest
	}
	return r
}
