package payment

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// FieldParts is the table of an e-invoice that has a row for each Part.
const FieldParts = "payment_parts"

// The columns of FieldParts.
const (
	ColumnMethod  = "method"
	ColumnCode    = "code"
	ColumnAmount  = "amount"
	ColumnAccount = "account"
	ColumnPaid    = "paid"
)

// Means is the way in which a part of an e-invoice is settled. Results store these values.
type Means string

// The means with which an invoice can finish without a review.
const (
	Unstated    Means = "" // counts as a transfer
	Transfer          = Means(doc.PayByTransfer)
	DirectDebit       = Means(doc.PayByDirectDebit)
	NoPayment         = Means(doc.PayNothing)
)

// The means that need a reviewer.
const (
	Cash       Means = "cash"
	Card       Means = "card"
	Cheque     Means = "cheque"
	SetOff     Means = "set_off"
	Advance    Means = "advance"     // paid beforehand, or to be paid so
	OtherPayer Means = "other_payer" // borne by somebody else than the buyer
	OtherPayee Means = "other_payee" // owed to a factor whose account is not stated
	OtherMeans Means = "other"       // any other code, known or not
)

// Part is a part of the payment of an e-invoice.
type Part struct {
	Means Means
	// Code is the format's own code of the means.
	Code string
	// Amount is a decimal. It is empty if the part stands for whatever is due.
	Amount  string
	Account string
	IsPaid  bool
}

// Payment means codes of UNTDID 4461, which UBL and CII use.
var (
	creditTransferCodes = []string{"30", "42", "58"}
	meansOfCodes        = map[Means][]string{
		Unstated:    {"", "1", "ZZZ"},
		Transfer:    append([]string{"2", "31", "45", "50", "52", "56", "93", "94", "95"}, creditTransferCodes...), // with ACH and giro
		DirectDebit: {"49", "59"},
		Cash:        {"10"},
		Card:        {"48", "54", "55"},
		Cheque:      {"20", "21", "22", "23", "25", "26"},
		SetOff:      {"97"},
	}
)

// FindMeans returns the means that has code in a format's code list, or OtherMeans.
func FindMeans(codes map[Means][]string, code string) Means {
	for means, list := range codes {
		if slices.Contains(list, code) {
			return means
		}
	}
	return OtherMeans
}

// StandardPart returns the open part for a payment means of UBL or CII. The supplier collects the amount if the means
// has the account to be debited, or is a card without an account to pay into.
func StandardPart(code, payeeAccount, debitedAccount string) Part {
	means := FindMeans(meansOfCodes, code)
	mayBeDebit := means == Unstated || means == Card || means == Transfer && !slices.Contains(creditTransferCodes, code)
	if mayBeDebit && debitedAccount != "" || means == Card && payeeAccount == "" {
		means = DirectDebit
	}
	return Part{Means: means, Code: code, Account: payeeAccount}
}

// partsOf returns the payment parts of r. Without the table, the flat fields state a single part.
func partsOf(r *doc.Result) (parts []Part) {
	table := r.Field(FieldParts)
	if table == nil {
		v := invoice{Result: r}
		if code, debited := v.field(FieldMeansCode).Value, v.field(FieldDebited).Value; code+debited != "" {
			return []Part{StandardPart(code, AccountField(r).Value, debited)}
		}
		return nil
	}
	for _, row := range table.Rows {
		cell := func(name string) string { return lookup.FieldOrZero(row, name).Value }
		parts = append(parts, Part{
			Means(cell(ColumnMethod)), cell(ColumnCode), cell(ColumnAmount), cell(ColumnAccount), cell(ColumnPaid) == "yes",
		})
	}
	return parts
}

// Judgement is what follows from the open payment parts of an e-invoice. An invoice may finish without a review only if
// none of the Is… and Has… members is set.
type Judgement struct {
	// Method is the method that all open parts share. It is empty if they state none, or differ.
	Method doc.PaymentMethod
	// Quote lists the codes and amounts of the open parts.
	Quote string

	// HasOtherAmount reports that the open parts do not add up to the amount due.
	HasOtherAmount bool
	// HasOtherMeans reports that a part is settled neither by a transfer nor by a direct debit.
	HasOtherMeans bool
	// IsMixed reports that the open parts have different means.
	IsMixed bool
	// HasOtherPayee reports that the open parts do not share one known account.
	HasOtherPayee bool
	// SuggestsPaid reports that the means of a part may have settled it already.
	SuggestsPaid bool
}

// Judge returns the judgement on the payment parts of r. It is the zero value if r states none.
func Judge(r *doc.Result) (j Judgement) {
	open := slices.DeleteFunc(partsOf(r), func(p Part) bool { return p.IsPaid })
	j.HasOtherAmount, j.Quote = !addUpToAmountDue(open, r), quoteParts(open)
	var shared Means
	var account string
	isStated := false
	for _, p := range open {
		if p.Means == OtherPayee {
			j.HasOtherPayee = true
			continue
		}
		means := cmp.Or(p.Means, Transfer)
		shared, isStated = cmp.Or(shared, means), isStated || p.Means != Unstated
		j.IsMixed = j.IsMixed || means != shared
		j.HasOtherMeans = j.HasOtherMeans || !slices.Contains(methods, doc.PaymentMethod(means))
		j.SuggestsPaid = j.SuggestsPaid || means == Advance
		if means == Transfer && p.Account != "" {
			account = cmp.Or(account, p.Account)
			j.HasOtherPayee = j.HasOtherPayee || p.Account != account
		}
	}
	if isStated && !j.IsMixed && !j.HasOtherMeans {
		j.Method = doc.PaymentMethod(shared)
	}
	return j
}

// addUpToAmountDue reports whether the amounts of the open parts, if they have any, are what is due on r. Each instalment
// may be rounded, and some issuers state the parts before withheld taxes.
func addUpToAmountDue(open []Part, r *doc.Result) bool {
	if !slices.ContainsFunc(open, func(p Part) bool { return p.Amount != "" }) {
		return true
	}
	c := totals.Of(r)
	var sum, count int64
	for _, p := range open {
		if p.Amount == "" {
			continue
		}
		amount, ok := value.Scaled(value.PadDecimals(p.Amount, c.Decimals), c.Decimals)
		if !ok {
			return false
		}
		sum, count = sum+amount, count+1
	}
	return value.Abs(sum-c.Due()) < count || value.Abs(sum-c.Due()+c.Withheld) < count
}

func quoteParts(parts []Part) string {
	const maxQuoted = 6
	var texts []string
	for _, p := range parts[:min(len(parts), maxQuoted)] {
		if text := strings.TrimSpace(p.Code + " " + p.Amount); text != "" {
			texts = append(texts, text)
		}
	}
	return strings.Join(texts, "; ")
}

// StatesTransfer reports whether all open parts of the e-invoice r are transfers.
func StatesTransfer(r *doc.Result) bool { return Judge(r).Method == doc.PayByTransfer }
