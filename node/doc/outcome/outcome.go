// Package outcome marks the errors of changes that may have taken effect although they failed.
package outcome

import "errors"

// ErrUnknown is wrapped by the error of a change that was sent to the document log, but was neither confirmed nor
// rejected. The audit log shows the change as unfinished, because it must not show it as refused.
var ErrUnknown = errors.New("the outcome of the change is unknown")
