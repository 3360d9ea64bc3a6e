package terms

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// NoticeKind is a reason why an account may not be the one to pay. Choices store these values.
type NoticeKind string

// The kinds of notice.
const (
	Assigned      NoticeKind = "assigned" // to a factor
	Closed        NoticeKind = "closed"
	OtherCurrency NoticeKind = "currency"
	MayBeBuyers   NoticeKind = "buyer"   // by its label, by a direct debit next to it, or because it receives refunds
	Changed       NoticeKind = "changed" // the invoice announces another account
)

// Notice is a text that puts an account in question.
type Notice struct {
	Kind NoticeKind
	// Account is empty if the notice concerns all accounts.
	Account string
	Place   doc.Field
}

// Notices returns the notices about the accounts of an invoice in the given currency.
func (t *Text) Notices(accounts []string, currency string) (notices []Notice) {
	add := func(kind NoticeKind, account string, s sentence) {
		notices = append(notices, Notice{kind, account, t.fieldAt(s)})
	}
	if i := slices.IndexFunc(t.sentences, isAssignment); i >= 0 {
		add(Assigned, "", t.sentences[i])
	}
	for _, account := range accounts {
		s, ok := t.findAccount(account)
		if !ok {
			continue
		}
		context, isClosed := s.text, locale.Has("closed accounts", s.text)
		for label := range strings.SplitSeq(t.labelsOf(s.first)+"\n"+beside(s.last, 1), "\n") {
			if !value.HasDigit(label) { // otherwise it has an account or an amount of its own
				context += "\n" + label
				isClosed = isClosed || closesAccount(label)
			}
		}
		if change, found := t.findChange(account); found {
			add(Changed, account, change)
		}
		if isClosed {
			add(Closed, account, s)
		}
		if namesOnlyOtherCurrency(context, currency) {
			add(OtherCurrency, account, s)
		}
		if locale.Has("refund accounts", context) || t.isNearDebit(s) || t.mayHavePayersLabel(s, account) {
			add(MayBeBuyers, account, s)
		}
	}
	return notices
}

// mayHavePayersLabel reports whether the label of an account, which s prints, may give the account to the buyer.
func (t *Text) mayHavePayersLabel(s sentence, account string) bool {
	words := strings.Fields(s.text)
	at := slices.IndexFunc(words, func(word string) bool {
		return value.HasDigit(word) && strings.HasPrefix(value.Compact(account), value.Compact(word))
	})
	if at != 0 {
		return at > 0 && masterdata.MayEndInPayersLabel(strings.Join(words[:at], " "))
	}
	return masterdata.MayEndInPayersLabel(cmp.Or(beside(s.first, -1), t.neighbour(s.first, -1)))
}

func (t *Text) isNearDebit(account sentence) bool {
	return slices.ContainsFunc(t.sentences, func(s sentence) bool {
		if !isNear(account, s) {
			return false
		}
		finding := t.classifyDebit(s)
		return finding == Stated || finding == Unclear && locale.Has("debit statements", s.text)
	})
}

func isAboutAccount(text string) bool {
	return hasAny(text, "account labels", "bank accounts", "account words")
}

// closesAccount reports whether a text beside an account marks the account as closed, and has no other subject.
func closesAccount(text string) bool {
	const maxMarkWords = 4
	return locale.Has("closed accounts", text) &&
		(isAboutAccount(text) || strings.HasSuffix(text, ":") || len(strings.Fields(text)) <= maxMarkWords)
}

// announcesChange reports whether text announces another account. A warning against fraud does not.
func announcesChange(text string) bool {
	return locale.Has("account changes", text) && isAboutAccount(text) && !hasAny(text, "hypotheticals", "negations")
}

// findChange returns the first announcement of a change, if only accounts other than the given account follow it.
func (t *Text) findChange(account string) (change sentence, found bool) {
	const maxSentences, leastDigits = 5, 8
	i := slices.IndexFunc(t.sentences, func(s sentence) bool { return announcesChange(s.text) })
	if i < 0 {
		return sentence{}, false
	}
	change = t.sentences[i]
	for _, s := range t.sentences[i:min(i+maxSentences, len(t.sentences))] {
		if !isNear(s, change) {
			break
		}
		if s.printsAccount(account) {
			return sentence{}, false
		}
		digits, _ := value.Counts(s.text)
		found = found || digits >= leastDigits && isAboutAccount(s.text) && len(value.FindDates(s.text, value.Hints{})) == 0
	}
	return change, found
}

func isAssignment(s sentence) bool {
	return locale.Has("factor notices", s.text) ||
		locale.Has("assignments", s.text) && locale.Has("receivables", s.text) && !hasAny(s.text, "hypotheticals", "other assignments")
}

// isNear reports whether b ends at most a few lines above a, or stands directly below a.
func isNear(a, b sentence) bool {
	const maxLinesAbove, maxLinesBelow = 6, 2
	own, other := a.first.Row, b.last.Row
	gap := own.Box[1] - other.Box[1]
	return own.Page == other.Page && gap <= maxLinesAbove*own.Box.H() && -gap <= maxLinesBelow*own.Box.H()
}

func namesOnlyOtherCurrency(text, currency string) bool {
	if currency == "" || locale.Has("stated capital", text) || value.CentsForm.MatchString(text) {
		return false
	}
	found := value.FindCurrencies(text, value.Hints{Currency: currency})
	isOwn := func(f value.Found) bool { return f.Value == currency || f.Value == "" }
	return (len(found) > 0 || locale.Has("currency units", text) && !value.NamesCurrencyUnit(text, currency)) &&
		!slices.ContainsFunc(found, isOwn)
}

// printsAccount reports whether s has the number of an account, which follows any bank code.
func (s sentence) printsAccount(account string) bool {
	const leastLength = 6
	number := value.Compact(account[strings.LastIndex(account, " ")+1:])
	if len(number) < leastLength {
		number = value.Compact(account)
	}
	return number != "" && len(s.text) >= len(number) && strings.Contains(value.Compact(s.text), number)
}

// findAccount returns the first sentence that prints an account.
func (t *Text) findAccount(account string) (sentence, bool) {
	for _, s := range t.sentences {
		if s.printsAccount(account) {
			return s, true
		}
	}
	return sentence{}, false
}

// FindAccount returns a field without a name or a value at the place where the invoice prints an account.
func (t *Text) FindAccount(account string) (doc.Field, bool) {
	s, ok := t.findAccount(account)
	if !ok {
		return doc.Field{}, false
	}
	return t.fieldAt(s), true
}
