package locale

// This file keeps misleading public names working beside the preferred ones.

// AddressFormat is the preferred name of [Place].
type AddressFormat = Place

// Holds is the former name of [VAT.Validate].
func (v VAT) Holds(number string) (bool, bool) { return v.Validate(number) }

// AccountPlaces is the former name of [IBANFormat].
func AccountPlaces(country string) string { return IBANFormat(country) }

// Reached is the former name of [CountriesFromContacts].
func Reached(line string) []*Entry { return CountriesFromContacts(line) }

// OwnMarks is the former name of [CurrencyEvidence].
func OwnMarks(line string, currency string) []string { return CurrencyEvidence(line, currency) }

// Money is the former name of [Entry.CurrencyCode].
func (e *Entry) Money() string { return e.CurrencyCode() }

// EitherOrder is the former name of [Entry.UsesBothDateOrders].
func (e *Entry) EitherOrder() bool { return e.UsesBothDateOrders() }

// Thousandths is the former name of [HasThreeDecimals].
func Thousandths(currency string) bool { return HasThreeDecimals(currency) }

// Captions is the former name of [FieldLabels].
func Captions(typeName string) []map[string][]string { return FieldLabels(typeName) }

// VATLetters is the former name of [Entry.VATPrefix].
func (e *Entry) VATLetters() string { return e.VATPrefix() }

// Begins is the former name of [HasPrefix].
func Begins(k Kind, s string) bool { return HasPrefix(k, s) }

// Exactly is the former name of [IsExactly].
func Exactly(k Kind, word string) bool { return IsExactly(k, word) }
