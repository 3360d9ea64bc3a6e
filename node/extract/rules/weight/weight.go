// Package weight holds the constants used to score the candidates for a field.
//
// Each weight is positive, and 0 disables its rule. Scores range from 0 to 1, and a candidate below page.MinScore
// is not a result. Trained models, including those trained by customers, correct these scores and were calibrated
// on them: docs/develop/rules.md explains how to measure a weight and when to change it.
package weight

// Weights for the label of a candidate.
const (
	Caption      = 0.45  // An exactly matched label is the best evidence for a value.
	CaptionOrder = 0.3   // A document type lists a field's labels best first.
	OrderAside   = 0.5   // Label order matters most for amounts and dates; other values all get this share of it.
	CaptionEnds  = 0.08  // Words that end their cell or have a colon are meant as a label.
	Below        = 0.08  // A value is more often beside its label than under it.
	Gap          = 0.008 // Penalty per word height of gap; the value may belong to another column.
	GapMost      = 0.15  // Cap on the gap penalty; receipts and forms put values at the far edge.
	Between      = 0.1   // Penalty per value of the same type that is nearer to the label.
	InText       = 0.3   // Share lost by a label in a sentence, which refers to another document.
	PartCaption  = 0.1   // Share lost by a label after another word: "Alt Order #" is not "Order #".
	FaintCaption = 0.7   // Match quality of a label that is only faintly printed.
	Legible      = 0.3   // Share of a score that depends on OCR confidence.
)

// Weights for the heading of a table column.
const (
	HeadOrder  = 0.5 // A column's last label counts this much less than its first.
	HeadGoesOn = 0.2 // A heading that continues after the label may mean something else.
)

// Weights for values that are recognised by their format.
const (
	Account       = 0.55 // An IBAN needs no label.
	AccountHolds  = 0.2  // Its check digits are valid.
	AccountBroken = 0.25 // An invalid IBAN is still shown, for a user to correct.
	OwnForm       = 0.3  // A VAT number or e-mail address needs no label either.
	TaxFormed     = 0.15 // A VAT number has its country's format.
	TaxMalformed  = 0.4  // A malformed VAT number is still shown but loses to a well-formed one.
	BankCode      = 0.5  // A BIC-shaped code near an account of the same country is a BIC.
)

// Weights for amounts.
const (
	Cents        = 0.12 // Amounts are printed with cents.
	BareNumber   = 0.2  // A number without cents or currency is more often a count.
	Currency     = 0.03 // Totals have a currency more often than items do.
	OnEntry      = 0.5  // The tax of one day on a hotel bill is not the total tax.
	AnyAmount    = 0.05 // If the label is lost, any amount may be the total.
	LargestAlone = 0.1  // The largest amount is then the best guess.
	Largest      = 0.08 // Labelled or not, the total is rarely less than another amount.
	Low          = 0.05 // A total is printed below its parts.
	Tall         = 0.03 // Receipts print the total larger.
	Rounded      = 0.3  // It equals another amount plus a printed rounding, so it was paid.
	Paid         = 0.2  // It is the cash tendered less the change, or the settled charges of an account.
	NotPaid      = 0.3  // Cash tendered and other amounts of such an account have labels like the total's.
	NoTotal      = 0.25 // Zero or less is more often a balance or discount than a total.
)

// Witnessed is the minimum score of a total or document date that arithmetic or its position confirms, before the
// weight of that evidence is added. Such a confirmation is as good as a label.
const Witnessed = 0.5

// Again is added for each repetition of an amount or document date, up to three. A total is repeated as the amount
// paid, and a date on each page or on the card slip.
const Again = 0.02

// Weights for dates.
const (
	FirstDate    = 0.36 // Without a label, the first date is the document's date.
	AnyDate      = 0.3  // Any other date may be, as may the matching end of a period.
	DoubtfulDate = 0.3  // Eight digits in a row, or a two-digit year far from today, are often another number.
	FullYear     = 0.05 // A four-digit year is unambiguous.
	Clock        = 0.06 // Receipts print the time next to the date of sale.
	Dated        = 0.15 // A letter's date follows a place name or is alone on a header line.
	BesideID     = 0.2  // "Invoice 4711 of 5 March" dates the invoice.
	LastEntry    = 0.15 // An account statement has the date of its last entry.
	RangeEnd     = 0.1  // A period begins with the first of two dates and ends with the second.
)

// Weights for unlabelled values and for alternative boundaries of a value.
const (
	Variant            = 0.03 // Penalty for a name joined with the next line or stripped of a trailing code.
	Unfinished         = 0.06 // A line that ends in "and" or a comma continues.
	LabelledBlock      = 0.98 // The name heads an address under one of the field's labels.
	LabelledBlockOrder = 0.1  // The field's last label counts this much less than its first.
	Addressee          = 0.4  // If no label names the customer, it is the addressee.
	Payment            = 0.6  // "Cash" before the total gives the payment method, less reliably than a label.
	LastToPay          = 0.85 // "Net" after a date makes it the due date, ahead of any labelled date.
	Heading            = 0.6  // The heading gives the kind of invoice.
	OwnNumber          = 1.0  // The number of a credit note follows the word for a credit note.
	KindPrinted        = 0.9  // A code in brackets after the heading is conclusive.
)

// Default adjustments to a candidate's log odds from supplier memory, used until they have been learned.
const (
	SameValue  = 3.0  // The value was confirmed before.
	NearValue  = 2.0  // It equals a confirmed value apart from OCR errors.
	NearLine   = 0.5  // Some of its lines do.
	OtherValue = 1.0  // A different value was confirmed before, always the same one.
	SamePlace  = 3.0  // It follows the same words as the confirmed value.
	BarePlace  = 0.7  // It is in the same column and, like that value, follows no words.
	OtherPlace = 1.5  // It is where no confirmed value was.
	SameRun    = 1.5  // It is between the same header lines.
	WholeRun   = 1.5  // It also has the same number of lines.
	OtherRun   = 0.5  // It is between other lines.
	Misleading = 0.75 // Share that the score before memory loses if it chose wrong values for this supplier.
	Torn       = 0.5  // Starting score of lines that are a confirmed value with pieces missing.
)

// Weights for a part of an address that was found by its postcode.
const (
	AddressCaptioned = 0.75 // A label shows whose address it is.
	AddressByPlace   = 0.55 // Only its position shows whose address it is.
	PartCaptioned    = 0.9  // A value with its own label outranks the address only if it is confident.
)

// Weights for a name found outside an address block.
const (
	Imprint         = 0.85 // A name next to register details outranks a header line.
	ImprintOnLetter = 0.68 // On a letter it outranks only an address not labelled as the seller's.
	SenderLine      = 0.82 // A name in a single-line address is the sender's.
)

// Weights for a header line as the seller's name.
const (
	HeadLine     = 0.5  // Any header line may be the name.
	LineAbove    = 0.03 // Penalty per line above it that may be a name.
	LegalForm    = 0.3  // It has a legal form.
	Trade        = 0.15 // It has a word for a type of business.
	OverAddress  = 0.08 // It is directly above the address.
	TallName     = 0.1  // Names are printed large: added per extra typical character height.
	TallNameMost = 0.12 // Cap on that bonus, because slogans are large too.
	NameJoined   = 0.34 // A name with its continuation lines outranks each line alone.
	NameStacked  = 0.12 // Short lines of the same size below it are probably part of it.
	UnderAddress = 0.2  // Text under the address is rarely the name.
	NameGoesOn   = 0.15 // A line that continues the one above is only half a name.
	NameAside    = 0.25 // It is a branch, an owner or a place, or only one cell of its line.
)

// Weights for header lines as the seller's address.
const (
	HeadAddress      = 0.45 // Any run of header lines with a street or place may be the address.
	AddressSign      = 0.05 // Added per sign of an address, such as a postcode or house number.
	AddressSignsMost = 0.3  // Cap on that bonus, because a long run has many signs by chance.
	RowAbove         = 0.02 // Penalty per row above it.
)

// Weights for a country that is inferred and not printed.
const (
	CountryOfTax     = 0.6  // A VAT number begins with its country.
	CountryOfAccount = 0.5  // So does an IBAN, but companies also bank abroad.
	CountryOfSeller  = 0.45 // Most buyers are in the seller's country.
)

// Weights for assigning a VAT number to a party.
const (
	TaxUnderParty = 0.3  // It is under the party's address.
	TaxFarDown    = 0.15 // It is far down the buyer's column.
	TaxOfOther    = 0.4  // It is the other party's.
	TaxUnnamed    = 0.45 // Without a label saying so, it is rarely the buyer's.
	TaxCaptioned  = 0.5  // Such a label must be in the better half of the field's labels.
)

// Scores too low for a rule-based result. These candidates are offered to the trained scorer and to reviewers.
const (
	OwnBlock   = 0.19 // Another line of the party's own block.
	OtherBlock = 0.14 // The same part of another party.
	AnyCompany = 0.12 // Any line of the document that names a company.
)
