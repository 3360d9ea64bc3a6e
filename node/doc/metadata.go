package doc

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Limits of the reference and metadata of an upload.
const (
	MaxReferenceLength     = 200  // characters
	MaxMetadataKeys        = 20   // entries
	MaxMetadataValueLength = 500  // characters
	MaxMetadataBytes       = 2048 // of the compact JSON object
)

var metadataKey = regexp.MustCompile(`^[A-Za-z0-9_.-]{1,40}$`)

// Metadata holds the caller's own keys and values for a document. In JSON it is an object whose values are strings.
//
// In Go it is that object's compact encoding with sorted keys, not a map, so that [Arrival] and [Delivery] stay
// comparable. Create it with [NewMetadata] or [ParseMetadata], and read it with Get or Map. The zero value has no keys.
type Metadata string

// NewMetadata returns the metadata with the given entries. It does not check the limits: see [Metadata.Validate].
func NewMetadata(entries map[string]string) Metadata {
	if len(entries) == 0 {
		return ""
	}
	var encoded strings.Builder
	encoder := json.NewEncoder(&encoded)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(entries) // a map of strings always encodes
	return Metadata(strings.TrimSpace(encoded.String()))
}

// ParseMetadata parses a JSON object whose values are strings. An empty text has no keys. Errors: Invalid.
func ParseMetadata(text string) (Metadata, error) {
	if text == "" {
		return "", nil
	}
	invalid := Errorf(Invalid, `invalid metadata: use a JSON object whose values are strings, such as {"order":"4711"}`)
	var values map[string]*string // pointers, because null would otherwise become an empty string
	if !utf8.ValidString(text) || json.Unmarshal([]byte(text), &values) != nil {
		return "", invalid
	}
	entries := make(map[string]string, len(values))
	for key, value := range values {
		if value == nil {
			return "", invalid
		}
		entries[key] = *value
	}
	return NewMetadata(entries), nil
}

// Map returns the entries in a new map, or nil if there are none.
func (m Metadata) Map() map[string]string {
	var entries map[string]string
	if m == "" || json.Unmarshal([]byte(m), &entries) != nil {
		return nil
	}
	return entries
}

// Get returns the value of key, or "" if m has no such key.
func (m Metadata) Get(key string) string { return m.Map()[key] }

// Validate returns an Invalid error if m is malformed or exceeds a limit.
func (m Metadata) Validate() error {
	if _, err := ParseMetadata(string(m)); err != nil {
		return err
	}
	entries := m.Map()
	if len(entries) > MaxMetadataKeys {
		return Errorf(Invalid, "the metadata has %d keys: use at most %d", len(entries), MaxMetadataKeys)
	}
	for key, value := range entries {
		if !IsMetadataKey(key) {
			return Errorf(Invalid, "invalid metadata key %q: use 1 to 40 letters, digits, dots, hyphens and underscores", key)
		}
		if !isSingleLine(value, MaxMetadataValueLength) {
			return Errorf(Invalid, "invalid metadata value for %q: use at most %d characters, without control characters", key, MaxMetadataValueLength)
		}
	}
	if len(m) > MaxMetadataBytes {
		return Errorf(Invalid, "the metadata has %d bytes as JSON: use at most %d", len(m), MaxMetadataBytes)
	}
	return nil
}

// MarshalJSON encodes m as a JSON object.
func (m Metadata) MarshalJSON() ([]byte, error) {
	if m == "" {
		return []byte("{}"), nil
	}
	return []byte(m), nil
}

// UnmarshalJSON decodes a JSON object whose values are strings.
func (m *Metadata) UnmarshalJSON(data []byte) error {
	parsed, err := ParseMetadata(string(data))
	if err != nil {
		return fmt.Errorf("decode metadata: %w", err)
	}
	*m = parsed
	return nil
}

// IsMetadataKey reports whether key is allowed as a key of [Metadata].
func IsMetadataKey(key string) bool { return metadataKey.MatchString(key) }

// ValidateReference returns an Invalid error if reference is not allowed as the caller's reference of an upload.
func ValidateReference(reference string) error {
	if !isSingleLine(reference, MaxReferenceLength) {
		return Errorf(Invalid, "invalid reference: use at most %d characters, without control characters", MaxReferenceLength)
	}
	return nil
}

// isSingleLine reports whether text is valid UTF-8 of at most limit characters, without control characters.
func isSingleLine(text string, limit int) bool {
	return utf8.ValidString(text) && utf8.RuneCountInString(text) <= limit && !strings.ContainsFunc(text, unicode.IsControl)
}
