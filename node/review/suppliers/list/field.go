package list

// Field is the supplier attribute that a column holds.
type Field string

// The fields of a supplier list.
const (
	Number   Field = "number"   // supplier number in the ERP
	Name     Field = "name"     // company name
	Legal    Field = "legal"    // legal name, if another column has a brand or short form
	Last     Field = "last"     // a person's surname
	First    Field = "first"    // a person's first name
	VAT      Field = "vat"      // VAT number
	VATLand  Field = "vatland"  // country prefix of the VAT number, in its own column
	TaxNo    Field = "taxno"    // other tax and company register numbers
	Account  Field = "account"  // IBAN or other bank account number
	Sort     Field = "sort"     // bank code, prefixed to an account that is not an IBAN
	Street   Field = "street"   //
	Postcode Field = "postcode" //
	Town     Field = "town"     //
	Country  Field = "country"  //
	Currency Field = "currency" //
	Phone    Field = "phone"    //
	Mail     Field = "mail"     //
	Web      Field = "web"      //
	Days     Field = "days"     // payment term in days
	Expense  Field = "expense"  // ledger account for the supplier's invoices
	Customer Field = "customer" // customer number
	Kind     Field = "kind"     // customer or supplier, in words

	NameRest     Field = "namerest"     // second line of the name
	IsSupplier   Field = "issupplier"   // yes or no, in a list that also has customers
	Blocked      Field = "blocked"      // payment or posting block
	BlockedUntil Field = "blockeduntil" // last day of a block
	Active       Field = "active"       // yes or no; an inactive supplier counts as blocked
	Status       Field = "status"       // in words
	Former       Field = "former"       // account that is no longer valid
	ValidUntil   Field = "validuntil"   // last valid day of an account

	Nothing Field = "" // a recognised heading whose column is not used
)

// Reason is why a row or value was skipped.
type Reason string

// The reasons for skipping a row or value.
const (
	IsOurs     Reason = "ours"      // the row is one of the organisation's own companies
	IsCustomer Reason = "customer"  // the row is a customer, not a supplier
	IsTotal    Reason = "total"     // the row is a total or a note under the list
	IsHidden   Reason = "hidden"    // the row is hidden in the workbook
	HasNoName  Reason = "no-name"   // the row has no name
	Shifted    Reason = "shifted"   // wrong number of cells, because a value contains the separator
	BadAccount Reason = "account"   // the IBAN's check digits are wrong
	BadVAT     Reason = "vat"       // the VAT number is invalid
	BadCountry Reason = "country"   // unknown country
	Twice      Reason = "twice"     // another row has the same number and a different name
	Cut        Reason = "cut-short" // a spreadsheet rounded the number: 4.99E+11
	TooLong    Reason = "too-long"  // the value exceeds site.MaxText
	BadDate    Reason = "date"      // the end of a block or of an account is not a date
	StruckOut  Reason = "struck"    // the account is struck out, and counts as a former account
	// BadCurrency means that the currency is unknown.
	BadCurrency Reason = "currency"
	// FormulaError marks a cell with a spreadsheet's error, such as #N/A.
	FormulaError Reason = "error"
	// GroupedNumber marks the first supplier number that may have thousands separators: 70.001.
	GroupedNumber Reason = "grouped"
	// UnknownStatus means that the meaning of a status is not known. The value is the key of the status.
	UnknownStatus Reason = "status"
	// UnusedFlag means that an unrecognised column may mark blocked suppliers. The value is its heading.
	UnusedFlag Reason = "unused-flag"
	// GuessedEncoding marks a cell whose characters depend on a guessed encoding.
	GuessedEncoding Reason = "encoding"
	// AmbiguousDate means that no date in the table shows whether the day or the month comes first.
	AmbiguousDate Reason = "date-order"

	// The value of these reasons names two headings, first that of the column that was used.
	AmbiguousNumber Reason = "which-number" // two columns could hold the supplier number
	AmbiguousName   Reason = "which-name"   // two columns could hold the name
)
