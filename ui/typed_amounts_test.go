package ui_test

import (
	"encoding/json"
	"fmt"
	"math/big"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// typedNumbers returns all texts of up to three groups of digits, and some with signs and currencies.
func typedNumbers() []string {
	groups, separators := []string{"0", "7", "12", "250", "000", "1234"}, []string{".", ",", " ", "'"}
	texts, last := groups, groups
	for range 2 {
		var longer []string
		for _, text := range last {
			for _, separator := range separators {
				for _, group := range groups {
					longer = append(longer, text+separator+group)
				}
			}
		}
		texts, last = append(texts, longer...), longer
	}
	for _, format := range []string{"-%s", "%s-", "(%s)", "%s CR", "%s,-", ".%s", ",%s", "%s."} {
		for _, number := range []string{"12", "1,250", "1.250", "1,250.50", "1.250,50"} {
			texts = append(texts, fmt.Sprintf(format, number))
		}
	}
	return append(texts, "12 € 50", "12, 50", "12 ,50")
}

// The review screen and the grid submit the value that they show. It must be the one that the node gives the typed text.
func TestReview_ReadsAmountsAsTheNodeDoes(t *testing.T) {
	t.Parallel()
	c, texts := openTab(t, openSite(t, false)), typedNumbers()
	c.open("/login")
	c.do("load the module", chromedp.Evaluate[chromedp.Void](`void import(document.querySelector('script[type=module]').src.replace('app.js', 'review/values.js')).then((m) => { window.values = m; })`))
	c.until("it is there", `window.values !== undefined`)
	list, _ := json.Marshal(texts) // strings always marshal
	for language, decimal := range map[string]byte{"en-GB": '.', "de": ',', "fr": ','} {
		user := &entered.Notation{DecimalComma: decimal == ','}
		for _, field := range []struct {
			kind     doc.FieldType
			currency string
			notation *entered.Notation // nil if the decimal separator alone decides
		}{{doc.Money, "EUR", user}, {doc.Money, "KWD", user}, {doc.Number, "", nil}, {doc.Percent, "", nil}} {
			shown := eval[[]string](c, fmt.Sprintf(`((how) => %s.map((text) => values.read(%q, text, how) ?? ''))({ ...values.notation(%q), decimals: %d })`,
				list, field.kind, language, value.CurrencyDecimals(field.currency)))
			accepted := 0
			for i, text := range texts {
				got, isAccepted := new(big.Rat).SetString(shown[i])
				if !isAccepted {
					continue
				}
				accepted++
				parsed, fault := entered.Parse(field.kind, text, value.Hints{Decimal: decimal, Currency: field.currency}, field.notation)
				if want, ok := new(big.Rat).SetString(parsed.Value); !ok || fault != entered.NoFault || got.Cmp(want) != 0 {
					t.Errorf("%s %s %q in %s: the screen reads %s, the node %q with fault %d", field.kind, field.currency, text, language, shown[i], parsed.Value, fault)
				}
			}
			if accepted < 50 {
				t.Errorf("%s %s in %s: the screen accepts only %d texts", field.kind, field.currency, language, accepted)
			}
		}
	}
}
