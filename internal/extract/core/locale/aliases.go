package locale

// This file keeps former public names working.

// Place is the former name of [AddressFormat].
//
// Deprecated: Use [AddressFormat].
type Place = AddressFormat

// Holds is the former name of [VAT.Validate].
//
// Deprecated: Use [VAT.Validate].
func (v VAT) Holds(number string) (bool, bool) { return v.Validate(number) }

// AccountPlaces is the former name of [IBANFormat].
//
// Deprecated: Use [IBANFormat].
func AccountPlaces(country string) string { return IBANFormat(country) }

// Reached is the former name of [CountriesFromContacts].
//
// Deprecated: Use [CountriesFromContacts].
func Reached(line string) []*Entry { return CountriesFromContacts(line) }

// OwnMarks is the former name of [CurrencyEvidence].
//
// Deprecated: Use [CurrencyEvidence].
func OwnMarks(line string, currency string) []string { return CurrencyEvidence(line, currency) }

// Money is the former name of [Entry.CurrencyCode].
//
// Deprecated: Use [Entry.CurrencyCode].
func (e *Entry) Money() string { return e.CurrencyCode() }

// EitherOrder is the former name of [Entry.UsesBothDateOrders].
//
// Deprecated: Use [Entry.UsesBothDateOrders].
func (e *Entry) EitherOrder() bool { return e.UsesBothDateOrders() }

// Thousandths is the former name of [HasThreeDecimals].
//
// Deprecated: Use [HasThreeDecimals].
func Thousandths(currency string) bool { return HasThreeDecimals(currency) }

// Captions is the former name of [FieldLabels].
//
// Deprecated: Use [FieldLabels].
func Captions(typeName string) []map[string][]string { return FieldLabels(typeName) }

// VATLetters is the former name of [Entry.VATPrefix].
//
// Deprecated: Use [Entry.VATPrefix].
func (e *Entry) VATLetters() string { return e.VATPrefix() }

// Begins is the former name of [HasPrefix].
//
// Deprecated: Use [HasPrefix].
func Begins(k Kind, s string) bool { return HasPrefix(k, s) }

// Exactly is the former name of [IsExactly].
//
// Deprecated: Use [IsExactly].
func Exactly(k Kind, word string) bool { return IsExactly(k, word) }
