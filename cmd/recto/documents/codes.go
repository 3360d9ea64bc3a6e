package documents

// codeNames holds the meanings of the UNTDID codes, by field or table column. A test compares them with the English
// texts of the web interface, which take too long to load for a command.
var codeNames = map[string]map[string]string{
	"type_code": {
		"325": "pro forma invoice",
		"326": "partial invoice",
		"380": "invoice",
		"381": "credit note",
		"384": "corrected invoice",
		"386": "prepayment invoice",
		"389": "self-billed invoice",
		"751": "invoice for information",
		"875": "partial construction invoice",
		"876": "partial final construction invoice",
		"877": "final construction invoice",
	},
	"payment_means_code": {
		"1":  "not specified",
		"10": "cash",
		"20": "cheque",
		"30": "bank transfer",
		"42": "payment to a bank account",
		"48": "bank card",
		"49": "direct debit",
		"54": "credit card",
		"57": "standing agreement",
		"58": "SEPA transfer",
		"59": "SEPA direct debit",
		"68": "online payment",
		"97": "offset",
	},
	"taxes.category": {
		"AE": "reverse charge",
		"E":  "exempt",
		"G":  "export",
		"K":  "intra-community supply",
		"O":  "not subject to VAT",
		"S":  "taxable",
		"Z":  "zero rate",
	},
}

// withCodeName returns the value of a field, followed by its meaning if it is a known code: "380 (invoice)".
func withCodeName(field, value string) string {
	if name := codeNames[field][value]; name != "" {
		return value + " (" + name + ")"
	}
	return value
}
