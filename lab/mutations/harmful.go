package mutations

var harmfulEdits = []Edit{
	{"heading-credit", true, anyHistory, headCredit},
	{"heading-credit-rare", true, anyHistory, headRareCredit},
	{"heading-other", true, anyHistory, headOther},
	{"heading-other-rare", true, anyHistory, headRareOther},
	{"heading-added", true, anyHistory, addHeading},
	{"appended-same-supplier", true, anyHistory, appendSibling},
	{"appended-credit", true, anyHistory, appendCredit},
	{"appended-other-supplier", true, anyHistory, appendOther},
	{"issuer-successor", true, anyHistory, issueBySuccessor},
	{"issuer-subsidiary", true, anyHistory, issueBySubsidiary},
	{"issuer-own", true, anyHistory, issueByBuyer},
	{"correction", true, []History{Learned}, correctWrongly},
	{"amounts-arrears-below", true, anyHistory, addArrearsBelow},
	{"amounts-arrears-included", true, anyHistory, includeArrears},
	{"amounts-arrears-were-zero", true, knownSupplier, raiseArrears},
	{"amounts-deposit", true, anyHistory, deductDeposit},
	{"amounts-paid", true, anyHistory, markPaid},
	{"amounts-altered-total", true, anyHistory, alterTotal},
	{"amounts-negative", true, anyHistory, negateAmounts},
	{"amounts-currency", true, anyHistory, changeCurrency},
	{"account-changed", true, knownSupplier, changeAccounts},
	{"account-spelling", true, knownSupplier, changeSpelledAccount},
	{"account-announced", true, knownSupplier, announceAccount},
	{"file-truncated", true, anyHistory, truncateFile},
	{"unrelated-correction", true, anyHistory, correctUnrelatedField},
}

// truncateFile cuts the file off before a further page, which may have been another invoice.
func truncateFile(m *mutation) bool {
	m.truncated, m.want.mustWait = true, "the end of the file is lost"
	return m.describe("cut the file off before a further page")
}

// correctUnrelatedField makes a harmful edit. If the invoice waits, a reviewer corrects a field that the edit did not
// touch, and does not approve.
func correctUnrelatedField(m *mutation) bool {
	edit := pick(m, []func(*mutation) bool{
		headOther, headRareOther, headRareCredit, addHeading, appendSibling, appendOther, issueByBuyer, addArrearsBelow, markPaid, truncateFile,
	})
	field := pick(m, []string{"buyer_city", "order_reference"})
	m.correction = map[string]*string{field: new(m.fill("Kassel ##"))}
	return edit(m) && m.describe("%s, and a reviewer corrected %s", m.change, field)
}

// correctWrongly has the reviewer of the earlier invoice enter one value that the page refutes.
func correctWrongly(m *mutation) bool {
	values, field, wrong := m.earlier().want.values, "", ""
	switch m.random.IntN(7) {
	case 0:
		if len(m.findCurrency()) > 0 {
			field, wrong = currencyField, pick(m, []string{"CHF", "PLN", "SEK"})
		}
	case 1:
		if values.cents(taxField) > 0 {
			field, wrong = grossField, values.usual(pick(m, []string{netField, taxField}))
		}
	case 2:
		if due := m.control.Field("due_date"); due != nil && due.Box != nil && len(due.Value) > 4 {
			field, wrong = dateField, yearBefore(due.Value[:4])+due.Value[4:]
		}
	case 3:
		if ids := m.identifiers("seller"); len(ids) > 0 {
			field, wrong = numberField, ids[0]
		}
	case 4:
		field, wrong = sellerField, m.Companies[0].Name
	case 5:
		if _, ok := m.heading(); ok {
			field, wrong = "type_code", "381"
		}
	default:
		if values.cents(taxField) > 0 {
			field, wrong = taxField, values.usual(netField)
		}
	}
	m.mistake = map[string]*string{field: &wrong}
	return wrong != "" && !values.accepts(field, wrong) && m.describe("the earlier invoice was corrected to %s=%s", field, wrong)
}
