package doc

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"
)

// Code is the kind of an error, mapped once per protocol (HTTP status, exit
// code). The set is closed.
type Code string

// The codes.
const (
	Invalid      Code = "invalid"      // the request or the file is wrong; repeating it does not help
	NotFound     Code = "not_found"    //
	Conflict     Code = "conflict"     // somebody else was first; look again and repeat
	Unauthorized Code = "unauthorized" // not signed in
	Forbidden    Code = "forbidden"    // signed in, but the role does not allow it
	TooLarge     Code = "too_large"    // over a configured limit
	Full         Code = "full"         // no room left on disk or in the bucket; nothing was kept
	Unavailable  Code = "unavailable"  // an engine is away; repeat later
	Internal     Code = "internal"     // ours; logged with an id
)

// Reasons a document cannot be read: detail words in Error.Detail that the UI
// turns into an offer (type the password, retry, raise the limit).
const (
	DetailEmpty       = "empty"
	DetailPassword    = "password"    // encrypted: needs a password, or the one given is wrong
	DetailUnsupported = "unsupported" // not a format Recto reads
	DetailDamaged     = "damaged"
	DetailNoPages     = "no_pages"
	DetailTooManyPgs  = "too_many_pages"
	DetailTooManyPx   = "too_many_pixels"
	DetailTimeout     = "timeout"
	DetailUnknownType = "unknown_type"
	DetailDepth       = "nested_too_deep"
	DetailRejected    = "rejected" // by a person, who says why
)

// DetailQuestionChanged is the detail of the Conflict that refuses an answer because the values that came with it change
// the question. The values are saved.
const DetailQuestionChanged = "question_changed"

// DetailBehind is the detail of the Unavailable error with which a node refuses a read that may be outdated.
const DetailBehind = "behind"

// Error is an error with a code and a text meant for the user. Anything that is
// not an *Error is internal: logged, and shown as such.
type Error struct {
	Code    Code   `json:"code"`
	Detail  string `json:"detail,omitempty"` // one of the Detail words
	Message string `json:"message"`          // says what is wrong and what to do
	// Until says when repeating it may help, where that is known.
	Until *time.Time `json:"until,omitempty"`
	Err   error      `json:"-"` // what caused it, for the log
	// Rejection is set if Detail is DetailRejected.
	Rejection Rejection `json:"rejection,omitzero"`
	// Provider names the awaited model if Detail is DetailLLMQueued. It may be empty.
	Provider string `json:"provider,omitempty"`
}

// Error implements error.
func (e *Error) Error() string {
	if e.Err == nil || strings.HasSuffix(e.Message, e.Err.Error()) {
		return e.Message
	}
	return e.Message + ": " + e.Err.Error()
}

// Unwrap gives the cause.
func (e *Error) Unwrap() error { return e.Err }

// Answering says whether a document with this reason was read already and goes on by itself: it
// waits for the answer of a model.
func (e *Error) Answering() bool {
	return e != nil && (e.Detail == DetailCloudWait || e.Detail == DetailCloudCap)
}

// Errorf makes an *Error; a %w operand becomes its cause's text and cause.
func Errorf(code Code, format string, args ...any) *Error {
	err := fmt.Errorf(format, args...)
	return &Error{Code: code, Message: err.Error(), Err: errors.Unwrap(err)}
}

// Unreadable makes the Invalid error of a file that cannot be read, with a
// Detail word, a text for the user and the cause (may be nil) for the log.
func Unreadable(detail, message string, cause error) *Error {
	return &Error{Code: Invalid, Detail: detail, Message: message, Err: cause}
}

// CodeOf gives the code of err: that of the first *Error in its chain, Internal
// when there is none, and "" for nil.
func CodeOf(err error) Code {
	if err == nil {
		return ""
	}
	var e *Error
	if errors.As(err, &e) {
		return e.Code
	}
	return Internal
}

// DetailOf gives the Detail word of the first *Error in err's chain, or "".
func DetailOf(err error) string {
	var e *Error
	if errors.As(err, &e) {
		return e.Detail
	}
	return ""
}

// HTTPStatus is the one table from codes to HTTP, for clients and between members.
func (c Code) HTTPStatus() int {
	switch c {
	case Invalid:
		return http.StatusBadRequest
	case NotFound:
		return http.StatusNotFound
	case Conflict:
		return http.StatusConflict
	case Unauthorized:
		return http.StatusUnauthorized
	case Forbidden:
		return http.StatusForbidden
	case TooLarge:
		return http.StatusRequestEntityTooLarge
	case Full:
		return http.StatusInsufficientStorage
	case Unavailable:
		return http.StatusServiceUnavailable
	}
	return http.StatusInternalServerError
}
