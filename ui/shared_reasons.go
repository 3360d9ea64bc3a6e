package ui

import "slices"

// minSharedValues is the number of values from which a common reason for review is shown once, above all of them.
const minSharedValues = 3

// SharedReason is a reason for review that applies to many values.
type SharedReason struct {
	ReviewReason
	Fields []Value // the first value of each field concerned
	Count  int     // of values
}

// SharedReasons lists the reasons that the review screen shows once instead of beside each value.
type SharedReasons []SharedReason

// SharedReasons returns the reasons that many of the values to check have in common. A failed check stays beside its
// value, because a correction can resolve it.
func (r Review) SharedReasons() SharedReasons {
	var all SharedReasons
	positions := map[ReviewReason]int{}
	for _, value := range r.Check {
		for _, reason := range value.Why {
			if _, ok := positions[reason]; !ok {
				positions[reason], all = len(all), append(all, SharedReason{ReviewReason: reason})
			}
			shared := &all[positions[reason]]
			shared.Count++
			if !slices.ContainsFunc(shared.Fields, func(v Value) bool { return v.Name == value.Name }) {
				shared.Fields = append(shared.Fields, value)
			}
		}
	}
	return slices.DeleteFunc(all, func(s SharedReason) bool { return s.Count < minSharedValues || s.Key == "failed" })
}

// Contains reports whether reason is shown once for all its values.
func (s SharedReasons) Contains(reason ReviewReason) bool {
	return slices.ContainsFunc(s, func(shared SharedReason) bool { return shared.ReviewReason == reason })
}
