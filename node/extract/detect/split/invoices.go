package split

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/validate"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// This file reads each page as an invoice of its own. A heading, a number and a total of its own raise
// a question even against the page numbers, because a batch that was printed in one run is numbered throughout.

// invoiceType is the built-in type, so that the documents of a file do not depend on an organisation's own types.
var invoiceType = sync.OnceValue(func() doc.Type {
	all := types.Shipped()
	return all[slices.IndexFunc(all, func(t doc.Type) bool { return t.Name == doc.TypeBooked })]
})

// finding is what the headings, numbers and totals say about a page.
type finding int

const (
	noOwnInvoice finding = iota
	maybeOwnInvoice
	ownInvoice
)

// minNumberDigits is the length from which a document number cannot be a fragment or an ordinal.
const minNumberDigits = 3

// maxTextBytes bounds the text that is kept of a document's earlier pages.
const maxTextBytes = 1 << 20

// identity is what tells one invoice from the next, for a page or for the pages of a document so far.
type identity struct {
	kind     heading.Kind // that the title names
	number   string       // squashed
	labelled bool         // the label of the number names an invoice or a credit note
	date     string
	position int    // the printed page number, or 0
	of       int    // the printed page count, or 0
	isLast   bool   // the page completes a page count
	notice   string // the kind of notice that the heading names, such as a reminder
	appendix bool   // headed as terms, a timesheet or the like
	text     string // the squashed words, each between spaces

	headings  []string // the squashed lines in large type
	hasAmount bool
	receipt   receiptSigns
	// carriesOver reports that the first amount on the page is carried over from another page.
	carriesOver bool

	// details reads the values on first use. That is costly, and most pages are decided without them, so conditions
	// test them last.
	details func() details
}

// details holds the values of an identity that depend on the sums and addresses.
type details struct {
	total  int64  // in hundredths, without its sign
	addsUp bool   // the total fits the other amounts, even calculated ones: a missed split is worse than a proposed one
	issuer string // the squashed VAT ID or account
}

func (id identity) total() int64 { return id.details().total }
func (id identity) addsUp() bool { return id.details().addsUp }

// identify reads the identity of a page.
func identify(page *detect.Page) identity {
	id, text, headings := identity{position: page.Position.Number, of: page.Position.Of, appendix: page.IsAppendix()}, page.Text, page.Headings
	id.isLast, id.receipt = page.IsLast(), readReceiptSigns(text)
	reading := doc.Reading{Pages: text.Pages}
	var words strings.Builder
	for i, row := range text.Rows {
		if !id.hasAmount && heading.HasAmount(row.Text) {
			id.hasAmount, id.carriesOver = true, locale.Has("carried over", text.Rows[max(0, i-1)].Text+" "+row.Text)
		}
		for _, t := range row.Tokens {
			words.WriteString(t.Squash + " ")
		}
	}
	id.text, id.details = " "+words.String(), func() details { return details{} }
	if page.Title != nil {
		id.kind = page.Title.Kind
	}
	for _, l := range headings.Lines {
		if l.IsLarge() {
			id.headings = append(id.headings, value.Squash(l.Text))
		}
	}
	if id.hasAmount || headings.Title != nil || len(id.headings) > 0 { // amounts may have no decimals
		if found, ok := notice.DetectNonInvoice(reading.Pages); ok {
			id.notice = found.Name
		}
		fs, all := fields.PickNumberAndDate(reading, invoiceType())
		id.details = sync.OnceValue(func() details { return readDetails(doc.Result{Fields: all()}) })
		id.readNumberAndDate(text, doc.Result{Fields: fs})
	}
	return id
}

// readDetails returns the details among the fields of a page.
func readDetails(result doc.Result) (d details) {
	if f := result.Field("gross_total"); f != nil && (f.Method == "label" || f.Method == "sum") {
		d.total, d.addsUp = value.Abs(value.Hundredths(f.Value)), slices.Contains(f.Checks, validate.Sum) ||
			validate.HoldsByConstruction(invoiceType(), result.Fields, f.Name)
	}
	if f := cmp.Or(result.Field("seller_vat_id"), result.Field("iban")); f != nil {
		d.issuer = value.Squash(f.Raw)
	}
	return d
}

// readNumberAndDate sets the number and the date from the fields that were extracted from text.
func (id *identity) readNumberAndDate(text *layout.Text, result doc.Result) {
	if f := result.Field("invoice_date"); f != nil {
		id.date = f.Value
	}
	f := result.Field("invoice_number")
	if f == nil || f.Box == nil {
		return
	}
	if digits, _ := value.Counts(f.Value); digits < minNumberDigits && id.total() == 0 {
		return
	}
	for _, row := range text.Rows {
		k := slices.IndexFunc(row.Tokens, func(t layout.Token) bool { return t.Box.Overlaps(*f.Box) && strings.Contains(f.Raw, t.Text) })
		if k < 0 {
			continue
		}
		if heading.HasAmount(row.Text) && id.kind == heading.Unknown || strings.Contains(row.Tokens[k].Text, "*") { // a line item, or a card
			return
		}
		id.labelled = heading.LabelKind(heading.LabelOf(text, row, layout.Span{From: k, To: k + 1})) != heading.Unknown
		break
	}
	id.number = value.Squash(f.Value)
}

// prints reports whether the text of id has a squashed number, in one word or in several.
func (id identity) prints(number string) bool {
	if len(number) < minDistinctive {
		return number != "" && strings.Contains(id.text, " "+number+" ")
	}
	return strings.Contains(strings.ReplaceAll(id.text, " ", ""), number)
}

// printsAmount reports whether the text of id has an amount, given in hundredths, in one word or in several.
func (id identity) printsAmount(amount int64) bool {
	digits := strings.Split(value.Squash(value.FromMinor(amount)), "")
	return regexp.MustCompile(`\D` + strings.Join(digits, " ?") + `\D`).MatchString(id.text)
}

// isInvoice reports whether a title or the label of the number calls the document an invoice or a credit note.
func (id identity) isInvoice() bool {
	return id.notice == "" && (id.kind != heading.Unknown || id.labelled)
}

// isComplete reports whether id has everything that an invoice needs.
func (id identity) isComplete() bool { return id.isInvoice() && id.number != "" && id.total() > 0 }

// extend adds a further page to the identity of a document.
func (id *identity) extend(page identity) {
	if len(id.text) < maxTextBytes {
		id.text += page.text
	}
	if id.number == "" || !id.isInvoice() && id.notice == "" && page.isInvoice() { // after a cover letter
		id.number, id.labelled = page.number, page.labelled
	}
	if id.date == "" {
		id.date = page.date
	}
	if id.kind == heading.Unknown {
		id.kind = page.kind
	}
	id.receipt.extend(page.receipt)
	before, next := id.details, page.details
	id.details = sync.OnceValue(func() details {
		d := before()
		if !d.addsUp && next().total > 0 {
			d.total, d.addsUp = next().total, next().addsUp
		}
		return d
	})
}

// isSameNumber reports whether two numbers are equal, apart from characters that OCR confuses.
func isSameNumber(a, b string) bool {
	return strings.Map(value.FoldLookalike, a) == strings.Map(value.FoldLookalike, b)
}

// difference lists the ways in which a page differs from the document before it.
type difference struct {
	cites bool // the page prints the document's number
	// The page has its own:
	kind, heading, number, date bool
	total, issuer               func() bool // see identity.details
}

func (id identity) compare(page identity) difference {
	return difference{
		cites:  page.prints(id.number),
		kind:   page.kind != heading.Unknown && id.isInvoice() && (page.kind == heading.CreditNote) != (id.kind == heading.CreditNote),
		number: page.number != "" && id.number != "" && !isSameNumber(page.number, id.number),
		date:   page.date != "" && page.date != id.date,
		total: func() bool { // id.total comes last, because it extracts all amounts of another page
			return page.total() > 0 && !id.printsAmount(page.total()) && id.total() > 0 && page.total() != id.total()
		},
		issuer: func() bool { return page.details().issuer != "" && !id.prints(page.details().issuer) },

		heading: slices.ContainsFunc(page.headings, func(h string) bool { return !id.prints(h) }),
	}
}

// weigh returns whether page is another invoice than the pages of id.
func (id identity) weigh(page identity) finding {
	own := id.compare(page)
	switch {
	case page.appendix && id.isInvoice() && !(own.number && !own.cites && page.addsUp()): // an invoice may print its terms too
	case page.notice != "":
		if id.isFollowedByRequest(page, own) {
			return maybeOwnInvoice
		}
	case own.number && page.kind != heading.Unknown && (!own.cites || own.kind) && page.isComplete() && id.isComplete():
		return ownInvoice
	case own.kind || id.suggestsOwnInvoice(page, own):
		return maybeOwnInvoice
	}
	return noOwnInvoice
}

// isOtherInvoice reports whether page is called an invoice, a credit note or a pro forma invoice, and differs from the
// document before it as only another document does.
func (id identity) isOtherInvoice(page identity) bool {
	own := id.compare(page)
	return own.kind || (page.isInvoice() || page.notice == notice.Proforma) &&
		(own.number && !own.cites && page.total() > 0 || own.total() && own.date)
}

// suggestsOwnInvoice reports whether page has enough of its own to be another invoice.
func (id identity) suggestsOwnInvoice(page identity, own difference) bool {
	hasTitle := page.kind != heading.Unknown
	switch {
	case id.notice != "":
		return page.isInvoice() && page.number != "" && (hasTitle || page.total() > 0 && id.notice == notice.Proforma)
	case own.number && page.isInvoice():
		return !own.cites || page.labelled && id.labelled && page.total() > 0
	case own.number && !own.cites && page.total() > 0 && id.total() > 0:
		return id.isInvoice() || id.addsUp() && page.addsUp()
	case own.cites && own.date && (own.heading || own.number) && own.total() && id.addsUp() && page.addsUp(): // a credit in unknown words
		return true
	case own.cites: // two suppliers may use the same number
		return own.date && hasTitle && page.number == id.number && page.position <= 1 && own.total() && id.addsUp() && page.addsUp()
	case hasTitle || page.isInvoice():
		return own.total() || own.date && page.total() > 0 && id.number != ""
	}
	if id.isInvoice() && own.date && (own.heading && page.total() > 0 || (own.number || own.issuer()) && page.hasAmount) {
		return true
	}
	// A total alone may also be that of a section, so here the page number counts.
	return id.isInvoice() && page.position <= 1 && (own.issuer() || page.date != "" && (own.date || page.addsUp()) && id.addsUp()) && own.total()
}

// isFollowedByRequest reports whether page, which is headed as a notice, requests another payment than id. Unlike a
// delivery note or an order confirmation, such a page is no usual attachment.
func (id identity) isFollowedByRequest(page identity, own difference) bool {
	requestsPayment := page.notice == notice.Proforma || page.notice == notice.Reminder || page.notice == notice.AccountStatement
	return requestsPayment && page.notice != id.notice && (id.isInvoice() || id.notice != "") ||
		page.notice == notice.Proforma && !own.cites && (own.number || own.total())
}
