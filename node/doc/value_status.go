package doc

// ValueStatus says how far a value can be trusted. It is derived from the value's evidence, and is never stored.
type ValueStatus string

// The statuses of a value.
const (
	// ValueConfirmed is the status of a verified value, and of no other; see [Field.IsVerified].
	ValueConfirmed ValueStatus = "confirmed"
	// ValuePrinted is the status of a value that the page prints. Nothing confirms that it is the one that was asked for.
	ValuePrinted ValueStatus = "printed"
	// ValueDerived is the status of a value that is not printed as such, but follows from a passage or from other values.
	// A value that Recto cannot check has this status too; see [Extraction.Unchecked].
	ValueDerived ValueStatus = "derived"
	// ValueGuessed is the status of a value whose printed label only resembles the name of its field, or whose
	// time of day, scale or owner is assumed.
	ValueGuessed ValueStatus = "guessed"
	// ValueDisputed is the status of a value that fails a check, or that another reader contradicts.
	ValueDisputed ValueStatus = "disputed"
	// ValueNotOnPage is the status of a value for which the page has neither the text nor a supporting passage.
	ValueNotOnPage ValueStatus = "not_on_page"
)

// IsDoubtful reports whether a value with the status s is reported as a doubt.
func (s ValueStatus) IsDoubtful() bool { return problemSpecOf(string(s)).valueStatus }
