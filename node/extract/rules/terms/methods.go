package terms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	// serviceOnly matches a single card or payment service, with an optional label and card number.
	serviceOnly = locale.NewPattern(`(?i)^(?:{method labels})?\PL*{payment services}[\PLx]*$`)
	serviceName = locale.NewPattern(`(?i){payment services}`)
	// serviceNumber matches the last digits of a card or the code of a transaction, at most two words after a service.
	serviceNumber = pattern.New(`^(?: [^\s\d]+){0,2} (?:[*xX•]*\d{4}(?:\.?$| \pL)|\d+[A-Z][A-Z\d]{8,})`)
	methodOnly    = locale.NewPattern(`(?i)^\PL*{payment methods}[\PLx]*$`)
	// cashOnDelivery does not match the Dutch "rembours" in the French "remboursé".
	cashOnDelivery = locale.NewPattern(`(?i){cash on delivery}(?:$|\P{Latin})`)
	transferName   = locale.NewPattern(`(?i){transfers}|{transfer verbs}`)
	methodLabel    = locale.NewPattern(`(?i){method labels}`)
	methodName     = locale.NewPattern(`(?i){cash on delivery}|{payment services}|{payment methods}|{cash or card}`)
)

// namedMethods returns the places that name a method for this invoice which is neither a transfer nor a direct debit.
func (t *Text) namedMethods() (named []sentence) {
	for _, row := range t.layout.Rows {
		for _, cell := range row.Cells {
			if p := (layout.Piece{Row: row, At: cell, Text: row.TextOf(cell)}); t.namesCashOrCard(p) {
				named = append(named, sentence{p.Text, p, p})
			}
		}
	}
	for _, s := range t.sentences {
		if debitMention.MatchString(s.text) {
			continue
		}
		if method := t.findUnknownMethod(s); method != "" {
			named = append(named, sentence{strings.TrimSpace(method), s.first, s.last})
		} else if t.namesChosenService(s) || t.namesCashOnDelivery(s) {
			named = append(named, s)
		}
	}
	return named
}

// namesCashOrCard reports whether the cell p gives a card, cash or cash on delivery as the only method. The label is in
// the cell, to its left or above it. A ticked option and cash on delivery need no label.
func (t *Text) namesCashOrCard(p layout.Piece) bool {
	if !methodName.MatchString(p.Text) {
		return false
	}
	method := dropUnticked(p.Text)
	if at := methodLabel.FindAllStringIndex(method, -1); len(at) > 0 {
		method = splitSentences(method[at[len(at)-1][1]:])[0]
	} else if !isTickedMethod(method) && !isMethodLabel(beside(p, -1)) && !isMethodLabel(t.neighbour(p, -1)) {
		return locale.Is("cash on delivery", method)
	}
	return namesOtherMethod(method) && len(strings.Fields(method)) <= maxLabelWords && !offersOwnPayment(method) &&
		!strings.Contains(method, "%") && !debitMention.MatchString(method) &&
		!hasAny(dropOtherMethods(method), "payment options", "hypotheticals", "negations")
}

// offersOwnPayment reports whether method, which names a card, a service or cash, also lets the buyer pay by a transfer
// or on account. Outside a list, the word for a transfer is a part of a service's name: "Klarna Überweisung".
func offersOwnPayment(method string) bool {
	rest, hasAlternative := dropOtherMethods(method), locale.Has("alternatives", method)
	if !hasAlternative && !strings.ContainsAny(method, ",/") {
		return locale.Has("transfers", rest) && !serviceName.MatchString(method)
	}
	return hasAny(rest, "transfers", "on account") || hasAlternative && value.HasDigit(rest)
}

func isTickedMethod(text string) bool {
	return strings.Contains(text, tick) && !value.HasLetters(dropOtherMethods(text), 1)
}

// dropOtherMethods returns text without the names of cards, services, cash and cash on delivery.
func dropOtherMethods(text string) string {
	for _, at := range slices.Backward(methodName.FindAllStringIndex(text, -1)) {
		if !locale.Is("transfers", text[at[0]:at[1]]) {
			text = text[:at[0]] + " " + text[at[1]:]
		}
	}
	return text
}

func namesOtherMethod(text string) bool {
	return methodName.MatchString(text) && dropOtherMethods(text) != text
}

// namesCashOnDelivery reports whether s names cash on delivery, other than in general terms or in a list of offers.
func (t *Text) namesCashOnDelivery(s sentence) bool {
	if !locale.Has("cash on delivery", s.text) {
		return false
	}
	text := dropUnticked(s.text)
	clauses := slices.DeleteFunc(splitClauses(text), func(clause string) bool { return locale.Has("negations", clause) })
	affirmed := strings.Join(clauses, ",")
	isList := (strings.ContainsAny(affirmed, ",/|•") || locale.Has("alternatives", affirmed)) &&
		hasAny(affirmed, "transfers", "payment services", "advance terms")
	isGeneral := hasAny(text, "payment options", "hypotheticals") || isProse(text) && hasAny(text, "fees", "alternatives") ||
		!isProse(text) && locale.Has("payment options", t.labelsOf(s.first))
	return cashOnDelivery.MatchString(affirmed) && !isList && !isGeneral
}

// isMethodLabel reports whether text ends with a label of the payment method, with or without a colon. OCR may have
// misread its accents.
func isMethodLabel(text string) bool {
	text += ":"
	at := methodLabel.FindAllStringIndex(text, -1)
	return len(at) > 0 && !value.HasLetters(text[at[len(at)-1][1]:], 1) || locale.Is("method labels", value.Squash(text))
}

// namesChosenService reports whether s names one card or service, not as an offer, and ties it to this invoice by a label
// or by the number of a card or a transaction.
func (t *Text) namesChosenService(s sentence) bool {
	if serviceOnly.MatchString(s.text) && locale.Has("method labels", s.text+"\n"+t.labelsOf(s.first)) {
		return true
	}
	at := serviceName.FindAllStringIndex(s.text, 2)
	if len(at) != 1 || hasAny(s.text, "payment options", "offer hints", "alternatives", "hypotheticals", "negations", "transfers", "fees") {
		return false
	}
	isShort := len(strings.Fields(s.text)) <= maxLabelWords && !strings.ContainsAny(s.text, ",/@")
	return serviceNumber.MatchString(s.text[at[0][1]:]) || isShort && locale.Has("method labels", s.text+"\n"+t.labelsOf(s.first))
}

// StatesTransfer reports whether the invoice requests or labels a transfer, and names no other method.
func (t *Text) StatesTransfer() bool {
	offersOther := func(s sentence) bool {
		text := dropUnticked(s.text)
		return namesOtherMethod(text) && !locale.Has("negations", text) && (methodOnly.MatchString(text) ||
			hasAny(text, "transfers", "transfer verbs", "method labels", "paying verbs", "payment options", "payment services", "cash on delivery"))
	}
	return !slices.ContainsFunc(t.sentences, offersOther) && slices.ContainsFunc(t.sentences, func(s sentence) bool {
		if t.labelsPaymentOnAccount(s) {
			return true
		}
		text := dropUnticked(s.text)
		if !hasAny(text, "transfers", "transfer verbs") || hasAny(text, "alternatives", "negations", "hypotheticals") ||
			!isProse(text) && strings.ContainsAny(text, ",/") && locale.Has("other methods", transferName.ReplaceAllString(text, " ")) {
			return false
		}
		return requestsTransfer(s) || methodLabel.MatchString(s.text) ||
			isMethodLabel(beside(s.first, -1)) || isMethodLabel(t.neighbour(s.first, -1))
	})
}

// MentionsCollection reports whether text names a direct debit, or a service through which a supplier may collect.
func MentionsCollection(text string) bool {
	return debitMention.MatchString(text) || serviceName.MatchString(text)
}
