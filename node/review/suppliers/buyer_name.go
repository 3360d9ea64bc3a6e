package suppliers

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxDigitsInNameWord is the number of digits above which a word is a number rather than a part of a name.
const maxDigitsInNameWord = 3

// containsAnyName reports whether an extracted buyer name has anything besides dates, numbers and labels.
func containsAnyName(text string) bool {
	const separator = "\n"
	if locale.HasPrefix("payees", text) {
		return false // the name after "Remit to" is the seller's
	}
	for _, date := range value.FindDates(text, value.Hints{}) {
		text = text[:date.Start] + strings.Repeat(separator, date.End-date.Start) + text[date.End:]
	}
	words := strings.Split(strings.NewReplacer(":", ": ", "—", ": ").Replace(text), " ")
	for i, word := range words {
		if digits, _ := value.Counts(word); digits > maxDigitsInNameWord {
			words[i] = separator
		}
	}
	parts := strings.Split(strings.ReplaceAll(strings.Join(words, " "), ":", ":"+separator), separator)
	return slices.ContainsFunc(parts, func(part string) bool {
		digits, letters := value.Counts(part)
		return letters > max(1, digits) && !isLabel(strings.TrimSpace(part))
	})
}

// isLabel reports whether text is a label on an invoice, such as "Bill to" or "Due date".
func isLabel(text string) bool {
	kinds := []locale.Kind{"buyers", "address heads", "other addresses", "invoices", "company numbers", "tax numbers"}
	return strings.HasSuffix(text, ":") || invoiceLabels()[value.Squash(text)] ||
		slices.ContainsFunc(kinds, func(k locale.Kind) bool { return locale.Is(k, text) })
}

// invoiceLabels returns the normalised labels of all fields and columns of the built-in invoice type.
var invoiceLabels = sync.OnceValue(func() map[string]bool {
	labels := map[string]bool{}
	invoice, _ := types.Find(types.Shipped(), doc.TypeBooked) // a built-in type
	for _, field := range invoice.Fields {
		for _, spec := range append([]doc.FieldSpec{field}, field.Columns...) {
			for _, label := range spec.Labels {
				labels[value.Squash(label)] = true
			}
		}
	}
	return labels
})
