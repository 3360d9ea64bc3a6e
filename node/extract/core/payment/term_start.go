package payment

import (
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// TermStart is the event from which a payment term counts.
type TermStart int

// The events.
const (
	FromInvoice TermStart = iota // its date, or its receipt
	FromDelivery
	FromOtherEvent
)

var (
	afterDelivery = locale.NewPattern(`(?i){term starts} (?:{term fillers}[ '’]+)*{deliveries}`)
	leadingStart  = locale.NewPattern(`(?i)^[\s(]*{term starts}\s`)
	// termEvent matches the words that follow the days of a term. Its group has the event, up to the end of the clause.
	termEvent = locale.NewPattern(`(?i)^[\s(]*(?:(?:{term starts}|{term fillers})(?:[\s'’/]+|$|\b))*([^.,;)]*)`)
)

// NameTermStart returns the event that text names, such as "from the date of delivery". Without an event, a term counts
// from the invoice.
func NameTermStart(text string) TermStart {
	switch event := termEvent.FindStringSubmatch(text)[1]; {
	case locale.HasPrefix("deliveries", event):
		return FromDelivery
	case !value.HasLetters(event, 2) || locale.HasPrefix("invoice events", event):
		return FromInvoice
	}
	return FromOtherEvent
}

// FindTermStart returns the event from which the payment term in clause counts. rest is the text after its days, which
// names an event only after a preposition, or if that event is the delivery.
func FindTermStart(clause, rest string) TermStart {
	switch start := NameTermStart(rest); {
	case locale.HasPrefix("term ends", rest):
		return FromOtherEvent
	case afterDelivery.MatchString(clause):
		return FromDelivery
	case start == FromDelivery || leadingStart.MatchString(rest):
		return start
	}
	return FromInvoice
}
