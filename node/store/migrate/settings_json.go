package migrate

import "encoding/json"

// settingObject is a JSON object whose members keep their stored form unless a migration sets them.
type settingObject map[string]json.RawMessage

// parseSetting returns the JSON object raw, or nil if raw is none.
func parseSetting(raw []byte) (o settingObject) {
	if json.Unmarshal(raw, &o) != nil {
		return nil
	}
	return o
}

// settingMember returns a member of o, or the zero value if it is missing or has another type.
func settingMember[T any](o settingObject, name string) T {
	var value, zero T
	if json.Unmarshal(o[name], &value) != nil {
		return zero
	}
	return value
}

// encodeSetting returns the JSON of v, which consists of decoded JSON values and so can always be encoded.
func encodeSetting(v any) json.RawMessage {
	raw, _ := json.Marshal(v)
	return raw
}
