package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/party"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// The organisation's master data (its companies and suppliers) confirms the sender of a document and supplies
// values that the page omits.

// BySupplier is the extraction method of a sender name taken from the supplier list.
const BySupplier = accept.MethodSupplier

// knownSenderConfidence is the confidence in the name of a sender that an identifier on the page confirms.
const knownSenderConfidence = 0.99

// ExtractWithMasterData extracts the fields of the document type t from a document's pages, using what was learned from reviews
// and the organisation's master data (companies and suppliers). It also returns the sender, if the master data
// identifies one.
func ExtractWithMasterData(reading doc.Reading, t doc.Type, knowledge lesson.Knowledge, masterData *masterdata.MasterData) ([]doc.Field, party.Sender) {
	out := Extract(reading, t, knowledge, masterData)
	return out.Fields, out.Sender
}

// Extraction is the result of Extract.
type Extraction struct {
	Fields []doc.Field
	Sender party.Sender
	// Template is what a layout template read, or nil if none was used.
	Template *template.Reading
	// Match holds the document's supplier and its confirmed documents in the same layout.
	Match *template.Match
	// Holds has one hold for each change from those documents that requires a review.
	Holds []doc.ReviewHold
	// Totals is the calculation of an invoice's totals.
	Totals []doc.TotalLine
	// LooseAmounts lists the terms of an invoice's total that may be arrears.
	LooseAmounts []doc.LooseAmount
	// AmountsUnopposed reports that neither the page nor the supplier's layout suggests other totals, or a payment.
	AmountsUnopposed bool
	// Warnings report the rows and cells that were left out of tables.
	Warnings []doc.Warning
	// Witnesses are the confirmed examples on which the result depends. Undoing their reviews reopens the document.
	Witnesses []doc.ID
	// ByExamples names the fields whose values, or whose absence, the examples have supplied.
	ByExamples []string
	// Tables has an entry, by name, for each table that must account for the words on its pages.
	Tables map[string]TableScope
	// PageCountWordings lists the wordings that state the number of pages in the confirmed examples.
	PageCountWordings []string
	// Labels has the places of the printed labels, by field name.
	Labels map[string][]doc.Place
	// Malformed holds the entries that lack the format of their field. They have no value.
	Malformed []doc.Field
}

// Extract is like ExtractWithMasterData, and also reports which layout template was used.
func Extract(reading doc.Reading, t doc.Type, knowledge lesson.Knowledge, masterData *masterdata.MasterData) Extraction {
	r, rotation := prepareReader(reading, t, knowledge, masterData)
	return r.extractFields(t, knowledge, rotation)
}

// PickNumbers is like Pick for a caller that uses no names or addresses. It omits the costly search for them,
// and does not confirm the currency.
func PickNumbers(reading doc.Reading, t doc.Type) []doc.Field {
	r, rotation := prepareReader(reading, t, lesson.Knowledge{}, nil)
	r.numbersOnly = true
	return r.extractFields(t, lesson.Knowledge{}, rotation).Fields
}

// PickNumberAndDate returns the document's number and date as PickNumbers does, but without their cross-checks. all
// returns the whole result of PickNumbers, which takes several times as long.
func PickNumberAndDate(reading doc.Reading, t doc.Type) (fs []doc.Field, all func() []doc.Field) {
	var none lesson.Knowledge
	r, rotation := prepareReader(reading, t, none, nil)
	r.numbersOnly = true
	ranked := r.rank(t, none, func(spec doc.FieldSpec) bool { return isNumber(spec) || isDay(spec) })
	for i, spec := range t.Fields {
		if (isNumber(spec) || isDay(spec)) && likelyEnough(spec, ranked[i]) {
			fs = append(fs, r.field(spec, ranked[i], false))
		}
	}
	return rotation.MapToOriginal(fs), func() []doc.Field { return r.extractFields(t, none, rotation).Fields }
}

// prepareReader returns a reader for the deskewed pages that applies the conventions of their sender.
func prepareReader(reading doc.Reading, t doc.Type, knowledge lesson.Knowledge, masterData *masterdata.MasterData) (*reader, layout.Transform) {
	reading, rotation := layout.Deskew(reading)
	r := newReader(lesson.NewWithLearnedLabels(reading, t, knowledge.WordingOf, knowledge.Model != nil).WithMasterData(masterData))
	match := r.checkIssuer(knowledge.Memory.MatchWithMasterData(r.page.Layout, masterData))
	r.match = match
	if vendor := knowledge.Memory.Vendor(match); vendor != nil {
		if !r.page.Wide && !r.usesTemplateAlone() { // vendor memory also covers positions without a label
			r = newReader(r.lesson.Widened())
		}
		r = newReader(r.lesson.WithVendorConventions(vendor))
	}
	r = newReader(r.lesson.WithSenderConventions())
	r.match = match
	return r, rotation
}

func (r *reader) extractFields(t doc.Type, knowledge lesson.Knowledge, rotation layout.Transform) Extraction {
	unaided := r.unaidedFields(t, knowledge)
	fs := r.confirmFields(t, r.applyMasterData(t, r.pick(t, knowledge)))
	if unaided == nil {
		unaided = slices.Clone(fs)
	}
	read := r.withoutCreditedNumber(r.readTemplate(t, fs))
	r.examples = r.readExamples(t, knowledge.Memory)
	switch {
	case knowledge.Memory == nil:
	case lesson.ReadsByExamples(t):
		fs = r.applyExamples(t, fs)
		r.changes = r.match.FindHazards(template.Document{Type: t, Hints: r.page.Hints, Fields: fs})
	default:
		fs = r.checkLessons(t, r.applyLayout(t, fs, read), unaided)
		r.doubtOtherIssuer(fs, unaided)
	}
	fs = r.applyPlaces(t, fs, knowledge.Memory)
	r.keepPaymentHint(fs)
	r.doubtBuyerAsSeller(fs)
	loose := r.listOpenTerms(fs, read, rotation)
	fs = r.dropContradictedAdjustments(r.dropContradictedTaxTable(fs))
	fs = r.withDocumentKind(t, fs, read)
	lesson.MarkReliable(r.match, fs)
	holds := r.layoutHolds(t, fs)
	r.recordVerdict(t, fs, holds)
	r.verifyPrinted(fs, read)
	r.settleDismissed(t, fs, read)
	r.confirmQuantities(t, fs)
	fs = r.withDueDateFromTerms(t, fs)
	r.recordGuesses(t, fs)
	lines, tables := r.totalLines(t, fs, read), r.tableScopes(t, fs, rotation)
	fs = r.withTermFields(t, fs, lines)
	return Extraction{
		Fields: rotation.MapToOriginal(knowledge.AtSite(fs)), Sender: r.party.Sender(), Template: read, Match: r.match,
		Holds: mapHoldsToOriginal(holds, rotation), Totals: mapLinesToOriginal(lines, rotation), Warnings: r.tableWarnings(t),
		LooseAmounts: loose, Witnesses: r.listWitnesses(), ByExamples: r.byExamples, Labels: r.labelPlaces(t, rotation),
		Tables: tables, AmountsUnopposed: r.areAmountsUnopposed(fs, read), PageCountWordings: r.examples.PageCountWordings(),
		Malformed: r.malformedEntries(t, fs, rotation),
	}
}

// applyMasterData returns fs with the sender's name taken from the supplier list. If the page shows no seller
// country, it adds the supplier's country, or else the organisation's own.
func (r *reader) applyMasterData(t doc.Type, fs []doc.Field) []doc.Field {
	if r.page.Site == nil {
		return fs
	}
	s := r.party.Sender()
	for _, spec := range t.Fields {
		named, missing := isSenderName(spec) && !spec.Repeated && s.Supplier != nil, !validate.HasField(fs, spec.Name)
		switch {
		case named && r.scanNamesOtherCompany(fieldNamed(fs, spec.Name), s.Name):
			fs = setField(t, fs, withEvidence(fieldNamed(fs, spec.Name), accept.OtherIssuer))
		case named && (s.Proven || missing):
			fs = setField(t, fs, propose(fieldNamed(fs, spec.Name), r.senderNameField(spec, fs, s)))
		case spec.Role() == doc.RoleSellerCountry && missing && r.senderCountry(s, fs) != "":
			f := doc.Field{Name: spec.Name, Value: r.senderCountry(s, fs), Type: spec.Type, Confidence: page.MinScore, Source: doc.FromOCR, Method: party.Domestic}
			fs = setField(t, fs, withEvidence(f, accept.Inferred))
		}
	}
	return fs
}

// isSenderName reports whether spec is the field for the sender's name.
func isSenderName(spec doc.FieldSpec) bool {
	return spec.Type == doc.Name && (spec.Role() == doc.RoleSellerName || spec.Role() == doc.RoleLetterhead)
}

// senderNameField builds the extracted field for the sender's name, using the name of the supplier s from the
// master data. spec is the field's definition. The field's position is where the supplier's name or identifier is
// printed. If fs already has a different name, that name is kept as an alternative.
func (r *reader) senderNameField(spec doc.FieldSpec, fs []doc.Field, s party.Sender) doc.Field {
	at := s.At
	p, box := r.page.Layout.Pages[at.Row.Page], at.Row.BoxOf(at.At)
	f := doc.Field{Name: spec.Name, Value: s.Name, Raw: at.Text, Type: spec.Type, Confidence: knownSenderConfidence, Page: r.page.PageNumber(at.Row.Page), Box: &box,
		Source: layout.SourceAt(p, box), Method: BySupplier}
	switch {
	case !s.Proven: // only a suggestion for the reviewer
		f.Confidence = page.MinScore
		f = withEvidence(f, accept.Inferred)
	case value.Squash(at.Text) == value.Squash(s.Name):
		f = withEvidence(withChecks(f, accept.FoundOnPage), accept.KnownSupplier)
	case s.MatchesName(at.Text) && !slices.ContainsFunc(s.Accounts, func(a masterdata.Account) bool { return a.Confirmed }):
		// The page has another name of the supplier. With a confirmed account, that name may stem from a wrong join.
		f = withEvidence(withChecks(f, accept.FoundOnPage), accept.Inferred, accept.KnownSupplier)
	default:
		f = withEvidence(f, accept.Inferred, accept.KnownSupplier)
	}
	if k := slices.IndexFunc(fs, func(o doc.Field) bool { return o.Name == spec.Name }); k >= 0 {
		f.Alternatives = slices.DeleteFunc(append([]doc.Alternative{{Value: fs[k].Value, Confidence: fs[k].Confidence}}, fs[k].Alternatives...),
			func(a doc.Alternative) bool { return value.Fold(a.Value) == value.Fold(f.Value) })
	}
	return f
}

// setField returns a copy of fs in which f replaces any field of the same name, in the field order of t.
func setField(t doc.Type, fs []doc.Field, f doc.Field) []doc.Field {
	fs = slices.DeleteFunc(slices.Clone(fs), func(o doc.Field) bool { return o.Name == f.Name })
	return inOrder(t, append(fs, f))
}

// senderCountry returns the country of a document's sender. For a confirmed supplier, this is the supplier's
// country, and otherwise that of the seller's VAT ID among the fields fs. Without either, the document is assumed to be
// domestic, because domestic documents do not state a country. The result is then the country of your organisation's
// first company.
func (r *reader) senderCountry(sender party.Sender, fs []doc.Field) string {
	known := sender.Supplier != nil && sender.Proven
	if known && sender.Country != "" {
		return sender.Country
	}
	if i := r.page.FieldWithRole(doc.RoleSellerVAT); i >= 0 {
		if country := value.VATCountry(fieldNamed(fs, r.page.Fields[i].Name).Value); country != "" {
			return country
		}
	}
	if known {
		return ""
	}
	if len(r.page.Site.Companies()) > 0 {
		return r.page.Site.Companies()[0].Country
	}
	return ""
}

// isUsualCurrency reports whether currency is the usual currency of the sender or the organisation, and nothing on
// the page points to a country with another currency.
func (r *reader) isUsualCurrency(currency string) bool {
	return r.page.Hints.Money == value.Known && r.page.Hints.Currency == currency && !r.page.NamesOtherCurrency(currency) && !slices.ContainsFunc(r.page.Layout.Rows, func(rw *layout.Row) bool {
		return slices.ContainsFunc(slices.Concat(r.page.Shown(rw), locale.CountriesFromContacts(rw.Text), value.VATCountriesIn(rw.Text)), func(e *locale.Entry) bool {
			return len(e.Currencies) > 0 && e.Currencies[0].Code != currency
		})
	})
}

// ibanConfirmed reports whether iban is the account to pay: it is trusted for the sender, or it is the only payee
// account printed. The buyer's own account and a changed supplier account are never confirmed.
func (r *reader) ibanConfirmed(iban string) bool {
	if s := r.party.Sender(); s.Supplier != nil && s.Proven {
		if trusted, changed := s.CheckAccountToday(iban); trusted || changed {
			return trusted
		}
	}
	paidTo := func(c page.Candidate) bool {
		return c.Type == doc.IBAN && value.IsValidIBAN(c.Value) && r.page.IsPayeeAccount(c) && !r.party.IsInBuyerAddress(r.page.Layout.Rows[c.Row], c.At)
	}
	return masterdata.LooksLikeIBAN(iban) && slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Value == iban && paidTo(c) }) &&
		!slices.ContainsFunc(r.page.Candidates, func(c page.Candidate) bool { return c.Value != iban && paidTo(c) })
}
