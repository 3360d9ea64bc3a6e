package booking

import "github.com/recto-edge/recto/node/extract/core/totals"

// ZeroRate is the rate of untaxed amounts.
const ZeroRate = totals.ZeroRate

// TaxClass is the tax treatment of an amount.
type TaxClass = totals.TaxClass

// Line is the share of an invoice that has one tax class.
type Line = totals.Tax
