package list

// Field is what a column holds.
type Field string

// The fields.
const (
	Number   Field = "number"   // of the supplier, in the ERP
	Name     Field = "name"     // of the company
	Legal    Field = "legal"    // name, where another column has a brand or a short form
	Last     Field = "last"     // name of a person
	First    Field = "first"    // name of a person
	VAT      Field = "vat"      // number
	VATLand  Field = "vatland"  // letters of a VAT number that stand in a column of their own
	TaxNo    Field = "taxno"    // other numbers of tax offices and registers
	Account  Field = "account"  // IBAN, or another account
	Sort     Field = "sort"     // code of the bank, before an account that is no IBAN
	Street   Field = "street"   //
	Postcode Field = "postcode" //
	Town     Field = "town"     //
	Country  Field = "country"  //
	Currency Field = "currency" //
	Phone    Field = "phone"    //
	Mail     Field = "mail"     //
	Web      Field = "web"      //
	Days     Field = "days"     // to pay
	Customer Field = "customer" // number as a customer
	Kind     Field = "kind"     // customer or supplier, in words

	NameRest     Field = "namerest"     // second line of the name
	IsSupplier   Field = "issupplier"   // yes or no, in a list that also has customers
	Blocked      Field = "blocked"      // payment or posting block
	BlockedUntil Field = "blockeduntil" // last day of a block
	Active       Field = "active"       // yes or no; an inactive supplier counts as blocked
	Status       Field = "status"       // in words
	Former       Field = "former"       // account that is no longer valid
	ValidUntil   Field = "validuntil"   // last valid day of an account

	Nothing Field = "" // known, and of no use here
)

// Reason says why something was left out.
type Reason string

// The reasons.
const (
	IsOurs     Reason = "ours"      // the row is about a company of the site
	IsCustomer Reason = "customer"  // and no supplier
	IsTotal    Reason = "total"     // or a remark under the list
	IsHidden   Reason = "hidden"    // in the workbook
	HasNoName  Reason = "no-name"   //
	Shifted    Reason = "shifted"   // it has more or fewer cells than the others: a separator stands in a value
	BadAccount Reason = "account"   // its check digits are wrong
	BadVAT     Reason = "vat"       // it has the form of no country
	BadCountry Reason = "country"   // there is none of this name
	Twice      Reason = "twice"     // the same number stands on another row, with another name
	Cut        Reason = "cut-short" // a spreadsheet rounded the number: 4.99E+11
	TooLong    Reason = "too-long"  // the value exceeds site.MaxText
	BadDate    Reason = "date"      // the end of a block or of an account is no date
)
