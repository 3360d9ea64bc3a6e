package types

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"
)

// WithLine returns err, an error from decoding the JSON text src, preceded by the line that caused it. If the line
// is unknown, it returns err.
func WithLine(src []byte, err error) error {
	offset := -1
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		offset = max(int(e.Offset)-1, 0)
	} else if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		offset = int(e.Offset)
	} else if errors.Is(err, io.ErrUnexpectedEOF) {
		offset = len(bytes.TrimRight(src, " \t\r\n"))
	} else if key, ok := strings.CutPrefix(err.Error(), "json: unknown field "); ok { // this error has no type
		if at := regexp.MustCompile(regexp.QuoteMeta(key) + `\s*:`).FindIndex(src); at != nil {
			offset = at[0]
		}
	}
	if offset < 0 {
		return err
	}
	return fmt.Errorf("line %d: %w", 1+bytes.Count(src[:min(offset, len(src))], []byte("\n")), err)
}
