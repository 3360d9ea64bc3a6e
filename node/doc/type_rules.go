package doc

// Rule is a condition that the values of a document must meet.
type Rule struct {
	Check   string `json:"check"`   // an expression, such as start <= end
	Message string `json:"message"` // what a reviewer reads if the condition is not met
}
