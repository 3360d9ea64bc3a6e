// Package weight holds the numbers by which candidates for a field are weighed against each other, and nothing else.
//
// Each is positive, and 0 switches off what it stands for. Scores run from 0 to 1, and one under page.MinScore is no
// answer. Learned models correct these scores and were calibrated on them, at sites too: docs/rules.md says how to
// measure a weight and when to change it.
package weight

// The caption that leads to a candidate.
const (
	Caption      = 0.45  // A caption that is read letter by letter is the best witness of a value.
	CaptionOrder = 0.3   // A type lists the captions of a field best first.
	OrderAside   = 0.5   // That order says much about sums and dates; for other values this share of it is granted to all.
	CaptionEnds  = 0.08  // Words that end their cell or have a colon are meant as a caption.
	Below        = 0.08  // A value stands beside its caption more often than under it.
	Gap          = 0.008 // Each word height of blank makes it likelier that the value is another column's.
	GapMost      = 0.15  // Tills and forms set values at the far edge, so no blank costs more than this.
	Between      = 0.1   // Each value of the same type that stands nearer to the caption has the better claim.
	InText       = 0.3   // A caption in a sentence loses this share of its fit: it speaks of another paper.
	PartCaption  = 0.1   // So does one behind another word: "Alt Order #" may be another number than "Order #".
	FaintCaption = 0.7   // A caption of which only faint print is left fits this well.
	Legible      = 0.3   // This share of a score depends on how surely the words were read.
)

// The head of a table's column.
const (
	HeadOrder  = 0.5 // The last of a column's captions counts this much less than its first.
	HeadGoesOn = 0.2 // A head that goes on behind the caption may name something else.
)

// Values whose form tells what they are.
const (
	Account       = 0.55 // An IBAN needs no caption.
	AccountHolds  = 0.2  // Its check digits hold.
	AccountBroken = 0.25 // One whose digits fail is still shown, for a person to mend.
	OwnForm       = 0.3  // Nor do a VAT number and an e-mail address.
	TaxFormed     = 0.15 // A VAT number has the form of its country.
	TaxMalformed  = 0.4  // One that has not is still shown, but gives way to any that has.
	BankCode      = 0.5  // What has the form of a BIC near an account of its country is one.
)

// Amounts.
const (
	Cents        = 0.12 // Amounts are printed with cents.
	BareNumber   = 0.2  // A number with neither cents nor a currency is more often a count.
	Currency     = 0.03 // Sums carry the currency more often than items do.
	OnEntry      = 0.5  // The tax of one day on a guest's account is not that of the whole.
	AnyAmount    = 0.05 // Where its caption is lost, any amount may be the total.
	LargestAlone = 0.1  // The largest one is the best guess then.
	Largest      = 0.08 // With a caption or without, the total is seldom less than another amount.
	Low          = 0.05 // A total stands under what it adds up.
	Tall         = 0.03 // Tills print it larger.
	Rounded      = 0.3  // Another amount and a printed rounding come to it, so it is what was paid.
	Paid         = 0.2  // It is what was handed over less the change, or what was charged on an account and settled.
	NotPaid      = 0.3  // What was handed over, and the other amounts of such an account, have captions much like the total's.
	NoTotal      = 0.25 // Nothing, or less, is a balance or a discount more often than a total.
)

// Witnessed is what a total or a document's date scores at least, before the weight of its witness is added, when
// arithmetic or its place speaks for it: that is as good as a caption.
const Witnessed = 0.5

// Again is added for each repetition of an amount or of a document's date, three at most: a sum is printed again as
// what was paid, a date on each page or on the card slip.
const Again = 0.02

// Dates.
const (
	FirstDate    = 0.36 // Without a caption, the first date on a paper is its own.
	AnyDate      = 0.3  // Any other may be, as may the fitting end of a printed period.
	DoubtfulDate = 0.3  // Eight digits in a row, or two that make a year far from today, are more often some other number.
	FullYear     = 0.05 // Four digits are a year beyond doubt.
	Clock        = 0.06 // Tills print the time beside the day of the sale.
	Dated        = 0.15 // Letters are dated behind a place, or alone on a line of their head.
	BesideID     = 0.2  // "Invoice 4711 of 5 March" dates the invoice.
	LastEntry    = 0.15 // An account is of the day of its last entry, and not of the others.
	RangeEnd     = 0.1  // A period begins with the first of two dates and ends with the second.
)

// Values that no caption leads to, and other ways to cut one.
const (
	Variant     = 0.03  // A name with the next line, or without a code behind it, is less likely than as it stands.
	Unfinished  = 0.06  // A line that ends in "and" or a comma does go on.
	Addressee   = 0.4   // Where no caption names the customer, it is whom the paper is addressed to.
	Payment     = 0.6   // "Cash" before the sum says how it was paid, if less surely than a caption.
	LastToPay   = 0.85  // "Net" behind a date makes it the due date, over any that a caption leads to.
	Heading     = 0.6   // The heading says what kind of invoice it is.
	HeadingKind = 0.05  // Each step to a more general kind costs this: a credit note speaks of an invoice, too.
	HeadingRow  = 0.005 // So does each row further down.
	KindPrinted = 0.9   // A code in brackets behind the heading leaves no doubt.
)

// What the memory of a vendor adds to a candidate's log odds, or takes off, until it is learned how much it may.
const (
	SameValue  = 3.0  // It is the value that was confirmed before.
	NearValue  = 2.0  // It is that value but for what OCR may have got wrong.
	NearLine   = 0.5  // Some of its lines are.
	OtherValue = 1.0  // Another was confirmed before, always the same one.
	SamePlace  = 3.0  // It stands behind the words that the confirmed one stood behind.
	BarePlace  = 0.7  // It stands in the same column, and behind no words, as that did.
	OtherPlace = 1.5  // It stands where no confirmed value did.
	SameRun    = 1.5  // It stands between the same lines of the head.
	WholeRun   = 1.5  // It has as many lines, too.
	OtherRun   = 0.5  // It stands between other lines.
	Misleading = 0.75 // The score before memory loses this share at a vendor where it led to other values than the confirmed ones.
	Torn       = 0.5  // Lines that are a confirmed value with pieces missing begin at this score: a stranger cannot judge them.
)

// A part of an address that was found by its postcode.
const (
	AddressCaptioned = 0.75 // A caption says whose the address is.
	NameInWindow     = 0.7  // A name in full over the window of an envelope outranks any other company that the foot names.
	AddressByPlace   = 0.55 // Only its place on the page says whose it is.
	PartCaptioned    = 0.9  // A value under a caption of its own outranks the address only when it is sure.
)

// A name that stands elsewhere.
const (
	Imprint         = 0.85 // Beside words of a register a name outranks a line of the head.
	ImprintOnLetter = 0.68 // On a letter it only outranks an address that nothing says to be the seller's.
	Operator        = 0.05 // The page says who runs the place.
	SenderLine      = 0.82 // A name before an address on one line is that of the sender.
	NameInSite      = 0.8  // It stands over an address, and in a web address.
	AccountHolder   = 0.65 // Who holds the account is mostly the seller.
)

// A line of the head as a name.
const (
	HeadLine     = 0.5  // Any line of the head may be the name.
	LineAbove    = 0.03 // Each line over it that may be a name makes that less likely.
	LegalForm    = 0.3  // It has a legal form.
	Trade        = 0.15 // It has a word for a kind of business.
	OverAddress  = 0.08 // It stands right over the address.
	TallName     = 0.1  // Names are printed large: this much for each usual height of letters more.
	TallNameMost = 0.12 // So are slogans, so that size gives no more than this.
	NameJoined   = 0.34 // With the lines that end it a name outranks any of them alone.
	NameStacked  = 0.12 // Short lines of its size under it are likely to be part of it.
	UnderAddress = 0.2  // What stands under the address is seldom the name.
	NameGoesOn   = 0.15 // A line that goes on with the one above is half a name.
	NameAside    = 0.25 // It is a branch, an owner or a place, or only one cell of its line.
)

// Lines of the head as an address.
const (
	HeadAddress      = 0.45 // Any run of lines of the head that has a street or place may be the address.
	AddressSign      = 0.05 // Each sign of an address, such as a postcode or house number, makes that likelier.
	AddressSignsMost = 0.3  // A long run has many signs by chance, so that they give no more than this.
	RowAbove         = 0.02 // Each row over it makes it less likely the seller's.
)

// A country that is not printed.
const (
	CountryOfTax     = 0.6  // A VAT number begins with its country.
	CountryOfAccount = 0.5  // So does an IBAN, but firms bank abroad.
	CountryOfSeller  = 0.45 // Most buyers are of the seller's country.
)

// Whose a VAT number is.
const (
	TaxUnderParty = 0.3  // It stands under the party's address.
	TaxFarDown    = 0.15 // It stands far down the buyer's column.
	TaxOfOther    = 0.4  // It is the other party's.
	TaxUnnamed    = 0.45 // Where no caption says so, it is seldom the buyer's.
	TaxCaptioned  = 0.5  // A caption says so when it is in the better half of the field's.
)

// What the rules would not answer with: it is offered to a scorer that has learned to tell better, and to a person.
const (
	OwnBlock   = 0.19 // Another line of the party's own block.
	OtherBlock = 0.14 // The same part of another party.
	AnyCompany = 0.12 // Any line of the document that names a company.
)

// Shares of the first name's score from which witnesses may put another one before it.
const (
	VouchedFrom  = 0.25 // A company that is named in full where the first is not.
	OutvotedFrom = 0.1  // Anybody whom two more kinds of places name.
)
