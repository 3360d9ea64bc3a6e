package postgres

import (
	"bytes"
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// sqlText returns s with NUL and invalid UTF-8, including lone surrogates, replaced by U+FFFD, because a text
// column rejects them.
//
// One rejected value would fail the whole batch. So the functions in this file either sanitise an extracted value
// or return nil for its typed column; the value is also stored as text.
func sqlText(s string) *string {
	s = strings.ReplaceAll(strings.ToValidUTF8(s, "\uFFFD"), "\x00", "\uFFFD")
	return &s
}

// sqlTextOrNull is like sqlText but returns nil (NULL) for an empty string.
func sqlTextOrNull(s string) *string {
	if s == "" {
		return nil
	}
	return sqlText(s)
}

// sqlNumeric returns s if it is a decimal that a numeric column accepts, and nil otherwise.
func sqlNumeric(s string) *string {
	if !doc.IsDecimal(s) {
		return nil
	}
	return &s
}

// sqlDate returns s if it is a valid calendar date, and nil otherwise.
func sqlDate(s string) *string {
	if t, err := time.Parse(time.DateOnly, s); err != nil || t.Year() < 1 {
		return nil
	}
	return &s
}

// sqlTimestamp formats t in UTC with the database's microsecond precision. It returns nil for the zero time.
func sqlTimestamp(t time.Time) *string {
	if t.IsZero() {
		return nil
	}
	s := t.UTC().Truncate(time.Microsecond).Format(time.RFC3339Nano)
	return &s
}

// sqlInt formats n as the text value of an SQL parameter.
func sqlInt[T ~int | ~int64 | ~uint64](n T) *string {
	s := fmt.Sprint(n)
	return &s
}

// sqlBool formats b as the text value of an SQL parameter.
func sqlBool(b bool) *string {
	s := strconv.FormatBool(b)
	return &s
}

// sqlReal formats f with six significant digits for a real column.
func sqlReal(f float64) *string {
	s := strconv.FormatFloat(f, 'g', 6, 64)
	return &s
}

// sqlJSON encodes v as JSON that a jsonb column accepts.
func sqlJSON(v any) (*string, error) {
	raw, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode for the database: %w", err)
	}
	s := string(withoutNUL(raw))
	return &s, nil
}

// withoutNUL replaces the JSON escape \u0000, which jsonb rejects, with \ufffd. It leaves the escaped backslash in
// \\u0000 unchanged.
func withoutNUL(raw []byte) []byte {
	nul := []byte(`\u0000`)
	if !bytes.Contains(raw, nul) {
		return raw
	}
	out := make([]byte, 0, len(raw))
	for i := 0; i < len(raw); {
		switch {
		case raw[i] != '\\':
			out = append(out, raw[i])
			i++
		case bytes.HasPrefix(raw[i:], nul):
			out = append(out, `\ufffd`...)
			i += len(nul)
		default: // any other escape: copy its first two characters
			out = append(out, raw[i:i+2]...)
			i += 2
		}
	}
	return out
}
