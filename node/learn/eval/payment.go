package eval

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// PaymentLabel is the expected payment instruction of an invoice. Each member lists the values that count as right.
type PaymentLabel struct {
	// Methods has several values if the page leaves the method open. A reviewer chooses the first.
	Methods alternatives `json:"method"`
	// Amounts is empty if the amount follows from the labelled totals.
	Amounts alternatives `json:"amount"`
	// Accounts has accounts or their digests. It is nil if the account is not scored, and empty if none is printed.
	Accounts alternatives `json:"account"`
}

// alternatives is a label that is written as one value or as a list.
type alternatives []string

// UnmarshalJSON implements json.Unmarshaler. Null and the empty string are an empty list.
func (a *alternatives) UnmarshalJSON(raw []byte) error {
	var list []json.RawMessage
	if json.Unmarshal(raw, &list) != nil {
		list = []json.RawMessage{raw}
	}
	*a = alternatives{}
	for _, item := range list {
		text, ok := scalarOf(item)
		if !ok {
			return fmt.Errorf("%s is neither a string nor a number", item)
		}
		if text != "" {
			*a = append(*a, text)
		}
	}
	return nil
}

// An account's digest is digestPrefix and at least leastDigestLength hexadecimal digits.
const (
	digestPrefix      = "sha256:"
	leastDigestLength = 8
)

// parsePaymentLabel parses the member "payment" of a record, which is a note unless it is an object. It returns nil
// if the payment is not labelled.
func parsePaymentLabel(raw json.RawMessage, isPaid bool) (*PaymentLabel, error) {
	var l PaymentLabel
	if bytes.HasPrefix(raw, []byte("{")) {
		decoder := json.NewDecoder(bytes.NewReader(raw))
		decoder.DisallowUnknownFields()
		if err := decoder.Decode(&l); err != nil {
			return nil, fmt.Errorf(`"payment" takes a value or a list for method, amount and account: %w`, err)
		}
	} else if !isPaid {
		return nil, nil
	}
	if isPaid && len(l.Methods) == 0 {
		l.Methods = alternatives{string(doc.PayNothing)}
	}
	known := []doc.PaymentMethod{doc.PayByTransfer, doc.PayByDirectDebit, doc.PayNothing}
	if len(l.Methods) == 0 || slices.ContainsFunc(l.Methods, func(m string) bool { return !slices.Contains(known, doc.PaymentMethod(m)) }) {
		return nil, errors.New(`"payment" needs the method transfer, direct_debit or none`)
	}
	if slices.ContainsFunc(l.Amounts, func(amount string) bool { return !doc.IsDecimal(amount) }) {
		return nil, errors.New(`the amount of "payment" must be a decimal number, such as "1200.50"`)
	}
	for _, account := range l.Accounts {
		if digits, ok := strings.CutPrefix(account, digestPrefix); ok && (len(digits) < leastDigestLength || strings.Trim(digits, "0123456789abcdef") != "") {
			return nil, fmt.Errorf("the digest %q needs at least %d hexadecimal digits in lower case", account, leastDigestLength)
		}
	}
	return &l, nil
}

// HasMethod reports whether method counts as right.
func (l PaymentLabel) HasMethod(method doc.PaymentMethod) bool {
	return slices.Contains(l.Methods, string(method))
}

// HasAccount reports whether account is a labelled account in any notation, or has a labelled digest.
func (l PaymentLabel) HasAccount(account string) bool {
	digest := fmt.Sprintf("%s%x", digestPrefix, sha256.Sum256([]byte(strings.TrimLeft(value.Compact(account), "0"))))
	return slices.ContainsFunc(l.Accounts, func(label string) bool {
		if strings.HasPrefix(label, digestPrefix) {
			return strings.HasPrefix(digest, label)
		}
		return masterdata.SameAccount(label, account)
	})
}

// ChooseAccount returns the first right account among offered, or else the first label that is no digest, or else "".
func (l PaymentLabel) ChooseAccount(offered []string) string {
	all := slices.Concat(offered, l.Accounts)
	if i := slices.IndexFunc(all, l.HasAccount); i >= 0 {
		return all[i]
	}
	return ""
}
