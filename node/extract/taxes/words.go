package taxes

import "github.com/recto-edge/recto/node/extract/locale"

var (
	// TakenStart begins a row of what is taken off.
	TakenStart = locale.NewPattern(`(?i)^\W*(?:{less}\W+)?(?:\d+(?:[.,]\d+)?\s?%\s)?(?:{before changes} ?)?{discounts}`)
	// AddedStart begins a row of what is added.
	AddedStart = locale.NewPattern(`(?i)^\W*(?:{before changes} ?)?{surcharges}`)
	// CarriageStart begins a row of freight, which is an item like others where the table of items has it.
	CarriageStart = locale.NewPattern(`(?i)^\W*{carriage}`)
	// Exempt says that there is no tax on a supply, and why.
	Exempt = locale.NewPattern(`(?i){reverse charge}|{tax free}|{outside tax}|{exports}|{intra community}`)
)

// served begins a row of what is paid for service, at a rate as taxes have.
var served = locale.NewPattern(`(?i)^\W*(?:\d{1,2}(?:[.,]\d+)?\s?%\s?)?{tips}`)

// Served says whether a text begins as that of a tip or of a charge for service, which is no tax.
func Served(text string) bool { return served.MatchString(text) }

// Adjusts says whether a text begins as that of a discount or surcharge.
func Adjusts(text string) bool { return TakenStart.MatchString(text) || AddedStart.MatchString(text) }
