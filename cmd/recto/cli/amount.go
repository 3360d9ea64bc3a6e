package cli

import (
	"cmp"
	"errors"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
)

// ParseMicros parses an amount such as 2.50 or 1,000 into millionths of a currency unit.
func ParseMicros(text string) (int64, error) { return entered.ParseMicros(text, entered.Notation{}) }

// ParsePrices parses a model's prices per million input and output tokens. It returns nil if both are empty.
func ParsePrices(input, output string) (*doc.Prices, error) {
	if input == "" && output == "" {
		return nil, nil
	}
	if input == "" || output == "" {
		return nil, errors.New("one price is missing: give the prices of both input and output tokens")
	}
	in, inErr := entered.ParseMicros(input, entered.Notation{IsPrice: true})
	out, outErr := entered.ParseMicros(output, entered.Notation{IsPrice: true})
	return &doc.Prices{In: in, Out: out}, cmp.Or(inErr, outErr)
}
