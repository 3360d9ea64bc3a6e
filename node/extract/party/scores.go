package party

// What speaks for a name or an address, as a score between 0 and 1.
const (
	// A part of an address that was found by its postcode.
	captionedScore = 0.75 // a caption says whose the address is
	windowScore    = 0.7  // a name in full over the window of an envelope: above any other company that the foot names
	guessedScore   = 0.55 // only its place on the page says so
	labelledMost   = 0.9  // of a value under a label of its own, which outranks the address only when it is sure

	// A name that stands elsewhere.
	imprintScore = 0.85 // beside words of a register: above what a head's line of a company gets
	imprintAside = 0.68 // the same on a letter: above an address that nothing says to be the seller's
	operatorMore = 0.05 // where the page says who runs the place
	senderScore  = 0.82 // before an address on one line
	siteScore    = 0.8  // over an address, and in a web address
	holderScore  = 0.65 // of who holds the account

	// A line of the head as a name.
	headScore    = 0.5
	perLineAbove = 0.03 // less for each one over it that may be a name
	legalMore    = 0.3  // it has a legal form
	tradeMore    = 0.15 // or a word for a kind of business
	overMore     = 0.08 // it stands right over the address
	perTall      = 0.1  // for each usual height of letters that it has more
	tallMost     = 0.12
	joinedMore   = 0.34 // with the lines that end it: above any of them alone
	stackedMore  = 0.12 // with short lines of its size under it
	underLess    = 0.2  // it stands under the address
	partLess     = 0.15 // it goes on with the line above
	asideLess    = 0.25 // it is a branch, an owner or a place, or only one cell of its line

	// Lines of the head as an address.
	addressBase = 0.45
	perSign     = 0.05 // see addressScore
	signsMost   = 0.3
	perRowAbove = 0.02 // less for each row over it

	// A country that is not printed.
	vatCountry     = 0.6
	accountCountry = 0.5
	sellersCountry = 0.45 // for the buyer

	// Whose a VAT number is.
	underMine    = 0.3  // more under the party's address
	fartherDown  = 0.15 // more far down the buyer's column
	othersLess   = 0.4  // it is the other party's
	unnamedLess  = 0.45 // for the buyer, where no label says so
	firmStrength = 0.5  // of a label that does: it is in the better half of the field's

	// What the rules would not answer with: it is offered to a scorer that has learned to tell better, and to a person.
	ownBlock   = 0.19 // another line of the party's own block
	otherBlock = 0.14 // the same part of another party
	anyCompany = 0.12 // any line of the document that names a company

	// Shares of the first name's score from which witnesses may put another one before it.
	vouchedFrom  = 0.25 // a company that is named in full where the first is not
	outvotedFrom = 0.1  // anybody whom two more kinds of places name
)
