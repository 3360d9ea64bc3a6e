package rules

import "github.com/recto-edge/recto/node/doc"

// dateOrder is what the current rule has found out about the order of day and month.
type dateOrder struct {
	openField   string // a date that the rule has read, and whose order is inferred
	isConfirmed bool   // such a date equals a cell of a list
	isSwapped   bool   // the rule is being evaluated in the other order
}

func inDoubt(field string) value {
	return unknown("The value of %s is in doubt, because the page can be read in another way.", field)
}

// readDate returns v, the date of the named field f, in the order in which the rule is being evaluated.
func (e *evaluation) readDate(name string, f *doc.Field, v value) value {
	if e.SwapDate == nil {
		return v
	}
	swapped := e.SwapDate(*f)
	if swapped == "" {
		return v
	} else if e.dates.isSwapped {
		return parseField(kindDate, name, swapped)
	}
	e.dates.openField, v.isSwappable = name, true
	return v
}

// confirmDateOrder returns the term of left == right, of which one is a list's date. If they are equal, the list shows
// the order of the document's dates.
func confirmDateOrder(left, right term) term {
	return term{kind: kindBool, eval: func(e *evaluation) value {
		return combine(kindBool, left, right, func(a, b value) value {
			isSame := isEqual(kindDate, a, b)
			e.dates.isConfirmed = e.dates.isConfirmed || isSame && (a.isSwappable || b.isSwappable)
			return value{truth: isSame}
		}).eval(e)
	}}
}

// checkSwappedDates evaluates a condition that is true again, with day and month exchanged in all dates whose order is
// inferred. It returns a value with a cause unless the condition stays true.
func (e *evaluation) checkSwappedDates(condition term) value {
	matches, unknownKey := e.matches, e.unknownKey
	e.dates.isSwapped, e.matches = true, nil
	v := condition.eval(e)
	if e.matches, e.unknownKey = matches, unknownKey; v.cause != "" || !v.truth {
		return inDoubt(e.dates.openField)
	}
	return v
}
