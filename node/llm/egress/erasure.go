package egress

import "errors"

// ErrErased is the cause of the refusal to send an erased document.
var ErrErased = errors.New("the LLM request was not sent, because the document is erased")
