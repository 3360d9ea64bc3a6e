package doc

import (
	"regexp"
	"slices"
)

// The facts that every type has, by their JSON names in Facts.
const (
	factParty  = "vendor"
	factNumber = "number"
	factDate   = "issued_on"
)

// builtInKeyFields lists the key fields of the built-in types, where FactFields lacks their names.
var builtInKeyFields = map[string]map[string][]string{
	"receipt":        {},
	"notice":         {},
	"purchase_order": {},
	"delivery_note":  {factNumber: {"delivery_note_number"}, factDate: {"delivery_date"}},
	"bank_statement": {factParty: {"account_holder"}, factNumber: {"account_iban", "account_number"}, factDate: {"period_end"}},
	"contract":       {factParty: {"party"}, factDate: {"effective_date"}},
	"order":          {factDate: {"flight_from"}},
}

var (
	numberName = regexp.MustCompile(`(^|_)(no|nr|num|id)$|number$|nummer$|numero`)
	// otherDate matches the names of dates that are not the date of their document.
	otherDate = regexp.MustCompile(`birth|born|dob|expir|due|until|deadline|geburt|naissance`)
)

// KeyFields returns the names of the fields that hold the party, the number and the date of a document of type t. The
// keys are "vendor", "number" and "issued_on". A usual name, as in FactFields, comes first, then the field's role, and
// then its type and position.
func (t Type) KeyFields() map[string]string {
	out := map[string]string{}
	for _, fact := range []string{factParty, factNumber, factDate} {
		best := 0
		for _, f := range t.Fields {
			if rank := f.keyRank(fact); rank > best {
				out[fact], best = f.Name, rank
			}
		}
	}
	return out
}

// keyRank returns how well f suits as the party, the number or the date of its document, or 0 if it does not.
func (f FieldSpec) keyRank(fact string) int {
	var tests []bool // the strongest first
	switch role := f.Role(); {
	case f.Type == Table || f.Structured:
	case fact == factParty:
		isName := f.Type == Name
		tests = []bool{role == RoleSellerName, isName && role == RoleLetterhead, role == RoleCustomer || role == RoleBuyerName, isName}
	case fact == factNumber:
		isCode := f.Type == Identifier && role.Party() == PartyNone && role != RoleDocumentKind && role != RoleBankCode
		isNamed := (isCode || f.Type == Text) && numberName.MatchString(f.Name)
		tests = []bool{isNamed && f.Required, isNamed, isCode && f.Required, isCode}
	case f.Type == Date:
		tests = []bool{role == RoleIssueDate, role == RolePeriodEnd, role != RoleDueDate && !otherDate.MatchString(f.Name)}
	}
	tests = slices.Insert(tests, 0, f.Type != Table && slices.Contains(FactFields(fact), f.Name))
	if i := slices.Index(tests, true); i >= 0 {
		return len(tests) - i
	}
	return 0
}

// hasKeyFields reports whether r has facts even if it names neither a vendor nor a total.
func (r *Result) hasKeyFields() bool {
	return !slices.Contains([]string{"", TypeBooked, "identity", "generic"}, r.Type)
}

// keyFieldNames returns the fields that hold a fact because of the document's type. Without KeyFields, the
// fields are judged by their names and types.
func (r *Result) keyFieldNames(fact string) []string {
	own, isBuiltIn := builtInKeyFields[r.Type]
	switch {
	case !r.hasKeyFields() || fact != factParty && fact != factNumber && fact != factDate:
		return nil
	case r.KeyFields != nil:
		return []string{r.KeyFields[fact]}
	case isBuiltIn:
		return own[fact]
	}
	t := Type{Name: r.Type}
	for _, f := range r.Fields {
		t.Fields = append(t.Fields, FieldSpec{Name: f.Name, Type: f.Type})
	}
	return []string{t.KeyFields()[fact]}
}

// lastTransactionDate returns the latest date among the transactions of a bank statement, or "". It dates a statement
// that has no period.
func (r *Result) lastTransactionDate() (last string) {
	if table := r.Field("transactions"); table != nil && r.Type == "bank_statement" {
		for _, cell := range slices.Concat(table.Rows...) {
			if cell.Name == "date" {
				last = max(last, cell.Value)
			}
		}
	}
	return last
}
