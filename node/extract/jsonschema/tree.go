package jsonschema

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// object is a JSON object that keeps the order of its members. Members are nil, bool, json.Number, string, []any or
// *object. The reading methods accept a nil object.
type object struct {
	keys   []string
	values map[string]any
}

// newObject returns an object with the given keys and values, which alternate.
func newObject(pairs ...any) *object {
	o := newObjectOfSize(len(pairs) / 2)
	for pair := range slices.Chunk(pairs, 2) {
		o.set(sprint(pair[0]), pair[1])
	}
	return o
}

// newObjectOfSize returns an empty object with room for n members.
func newObjectOfSize(n int) *object {
	return &object{keys: slices.Grow([]string(nil), n), values: make(map[string]any, n)}
}

// sprint is fmt.Sprint without its cost for a key or an index.
func sprint(v any) string {
	switch v := v.(type) {
	case string:
		return v
	case int:
		return strconv.Itoa(v)
	}
	return fmt.Sprint(v)
}

func (o *object) names() []string {
	if o == nil {
		return nil
	}
	return o.keys
}

func (o *object) get(key string) any {
	if o == nil {
		return nil
	}
	return o.values[key]
}

func (o *object) has(key string) (ok bool) {
	if o != nil {
		_, ok = o.values[key]
	}
	return ok
}

func (o *object) hasAny(keys ...string) bool { return slices.ContainsFunc(keys, o.has) }

func (o *object) text(key string) string {
	s, _ := o.get(key).(string)
	return s
}

func (o *object) list(key string) []any {
	l, _ := o.get(key).([]any)
	return l
}

func (o *object) child(key string) *object { return asObject(o.get(key)) }

func (o *object) set(key string, v any) {
	if !o.has(key) {
		o.keys = append(o.keys, key)
	}
	o.values[key] = v
}

// without returns a shallow copy of o that lacks the given keys.
func (o *object) without(keys ...string) *object {
	out := newObject()
	for _, key := range o.names() {
		if !slices.Contains(keys, key) {
			out.set(key, o.get(key))
		}
	}
	return out
}

// asObject returns v if it is an object, and nil otherwise.
func asObject(v any) *object {
	o, _ := v.(*object)
	return o
}

// maxJSONDepth limits the nesting of any JSON text.
const maxJSONDepth = 200

var errTooDeep = fmt.Errorf("it is nested more than %d levels deep", maxJSONDepth)

// decode parses one JSON value.
func decode(data []byte) (any, error) {
	var syntax json.RawMessage
	if err := json.Unmarshal(data, &syntax); err != nil {
		if strings.Contains(err.Error(), "exceeded max depth") { // encoding/json has no error value for this
			return nil, errTooDeep
		}
		return nil, err
	}
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	return decodeNext(d, 0)
}

func decodeNext(d *json.Decoder, depth int) (any, error) {
	token, err := d.Token()
	open, isContainer := token.(json.Delim)
	if err != nil || !isContainer {
		return token, err
	}
	if depth >= maxJSONDepth {
		return nil, errTooDeep
	}
	items := []any{}
	for d.More() {
		item, err := decodeNext(d, depth+1)
		if err != nil {
			return nil, err
		}
		items = append(items, item)
	}
	if _, err = d.Token(); open == '[' {
		return items, err
	}
	return newObject(items...), err
}

var errTooLong = errors.New("the JSON text is too long")

// encode returns v as compact JSON.
func encode(v any) json.RawMessage {
	out, _ := appendJSON(nil, v, 1<<31-1) // no value in memory reaches the limit
	return out
}

// appendJSON appends v to out. It stops with errTooLong once out exceeds limit bytes.
func appendJSON(out []byte, v any, limit int) (_ []byte, err error) {
	switch v := v.(type) {
	case *object:
		out = append(out, '{')
		for i := 0; i < len(v.names()) && err == nil; i++ {
			out = append(appendString(appendComma(out, i), v.keys[i]), ':')
			out, err = appendJSON(out, v.get(v.keys[i]), limit)
		}
		out = append(out, '}')
	case []any:
		out = append(out, '[')
		for i := 0; i < len(v) && err == nil; i++ {
			out, err = appendJSON(appendComma(out, i), v[i], limit)
		}
		out = append(out, ']')
	case string:
		out = appendString(out, v)
	case json.Number:
		out = append(out, v...)
	case nil:
		out = append(out, "null"...)
	default:
		out = fmt.Append(out, v)
	}
	if len(out) > limit {
		err = errTooLong
	}
	return out, err
}

func appendComma(out []byte, index int) []byte {
	if index > 0 {
		return append(out, ',')
	}
	return out
}

// appendString appends s as a JSON string. Unlike json.Marshal it leaves <, > and & readable.
func appendString(out []byte, s string) []byte {
	if !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r > '~' || r == '"' || r == '\\' }) {
		return append(append(append(out, '"'), s...), '"')
	}
	buffer := bytes.NewBuffer(out)
	e := json.NewEncoder(buffer)
	e.SetEscapeHTML(false)
	_ = e.Encode(s) // a string always encodes
	return buffer.Bytes()[:buffer.Len()-1]
}

// plain returns v with maps in place of objects, as the validator requires.
func plain(v any) any {
	switch v := v.(type) {
	case *object:
		out := make(map[string]any, len(v.names()))
		for _, key := range v.names() {
			out[key] = plain(v.get(key))
		}
		return out
	case []any:
		out := make([]any, len(v))
		for i := range v {
			out[i] = plain(v[i])
		}
		return out
	}
	return v
}

var (
	pointerEscaper   = strings.NewReplacer("~", "~0", "/", "~1")
	pointerUnescaper = strings.NewReplacer("~1", "/", "~0", "~")
)

// childPointer returns the JSON pointer of a member or an index below parent.
func childPointer(parent string, step any) string {
	return parent + "/" + pointerEscaper.Replace(sprint(step))
}
