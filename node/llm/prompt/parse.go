package prompt

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Value is a value in a response.
type Value struct {
	// JSON is the value in the form of its field's schema. Without a schema, an amount, number or percentage is a
	// number, yes or no is a boolean, and anything else is a string. A model may still have given another type. JSON is
	// nil for an empty cell.
	JSON json.RawMessage
	// Printed is the value as printed, or the passage that supports it. It is empty for cells and inferred values.
	Printed string
}

// Text returns the value as text, without the quotes of a string.
func (v Value) Text() string { return Text(v.JSON) }

// Answer is a parsed response.
type Answer struct {
	Kind string
	// About describes the document as "Title: label, label", if no field was requested.
	About string
	// Values holds the values by field name. A field that the document lacks has an entry without values, and a field
	// that the model did not answer has no entry.
	Values map[string][]Value
	// Tables is like Values, and holds rows with one cell for each column.
	Tables map[string][][]Value
	// Empty names the imported fields that the model answered with "" or [] rather than null.
	Empty []string
	// FurtherDocuments are the numbers of the pages on which other documents begin.
	FurtherDocuments []int
}

// ParseAnswer parses the response to a request for fields. It tolerates what servers without schema enforcement return, such
// as bare values and numbers in strings. It returns false if the response answers nothing.
func ParseAnswer(text string, fields []doc.FieldSpec) (Answer, bool) {
	top, _ := Members(compact([]byte(text)))
	out := Answer{Kind: Text(Lookup(top, "kind")), Values: map[string][]Value{}, Tables: map[string][][]Value{}}
	further, _ := Items(Lookup(top, "further_documents"))
	for _, item := range further {
		if page, err := strconv.Atoi(Text(item)); err == nil {
			out.FurtherDocuments = append(out.FurtherDocuments, page)
		}
	}
	if len(fields) == 0 {
		var labels []string
		out.About = strings.TrimSpace(Text(Lookup(top, "title")))
		if json.Unmarshal(Lookup(top, "labels"), &labels) == nil && len(labels) > 0 && out.About != "" {
			out.About += ": " + strings.Join(labels, ", ")
		}
		return out, out.Kind != "" || out.About != ""
	}
	members, ok := Members(Lookup(top, "fields"))
	if !ok {
		members = top
	}
	for _, s := range fields {
		if raw := Lookup(members, s.Name); raw != nil {
			out.parseField(s, raw)
		}
	}
	return out, len(out.Values)+len(out.Tables) > 0 || ok && out.Kind != ""
}

// parseField adds the answer raw for field s.
func (a *Answer) parseField(s doc.FieldSpec, raw json.RawMessage) {
	items, isList := Items(raw)
	isEmpty := isList && len(items) == 0 && !s.Structured
	switch {
	case s.Type != doc.Table:
		a.Values[s.Name] = parseValues(s, raw)
		if v := a.Values[s.Name]; len(v) == 1 && string(v[0].JSON) == `""` && !s.Repeated && !s.Structured {
			a.Values[s.Name], isEmpty = nil, true
		}
	case isList || typeOf(raw) == "null":
		a.Tables[s.Name] = parseRows(s, items)
	}
	if isEmpty && isImported(s) {
		a.Empty = append(a.Empty, s.Name)
	}
}

// parseValues parses the value of field s, or its list of values. Null is an item only if the schema allows it.
func parseValues(s doc.FieldSpec, raw json.RawMessage) (values []Value) {
	r := newResolver(s)
	items, isList := Items(raw)
	if !isList || !s.Repeated && r.accepts(raw) {
		items = []json.RawMessage{raw}
	}
	for _, item := range items {
		members, _ := Members(item)
		v := r.parseValue(s, item, Lookup(members, "printed") != nil)
		if v.JSON == nil && isList && s.Repeated && r.accepts(null) {
			v.JSON = null
		}
		if v.JSON != nil {
			values = append(values, v)
		}
	}
	return values
}

var null = json.RawMessage("null")

// accepts reports whether the field's schema allows values of the type of raw.
func (r *resolver) accepts(raw json.RawMessage) bool { return allows(r.variants(r.root), raw) }

// parseRows parses the rows of table s. It keeps a row without values only if the table is imported.
func parseRows(s doc.FieldSpec, items []json.RawMessage) (rows [][]Value) {
	resolvers := make([]*resolver, len(s.Columns))
	for i, column := range s.Columns {
		resolvers[i] = newResolver(column)
	}
	for _, item := range items {
		members, isObject := Members(item)
		cells, _ := Items(item)
		row := make([]Value, len(s.Columns))
		for i, column := range s.Columns {
			raw := Lookup(members, column.Name)
			if len(cells) == len(row) {
				raw = cells[i]
			}
			row[i] = resolvers[i].parseValue(column, raw, false)
		}
		if isObject && isImported(s) || slices.ContainsFunc(row, func(v Value) bool { return v.JSON != nil }) {
			rows = append(rows, row)
		}
	}
	return rows
}

// parseValue parses one value of field s, with or without its print. isPair means that raw has one.
func (r *resolver) parseValue(s doc.FieldSpec, raw json.RawMessage, isPair bool) (v Value) {
	if pair, _ := Members(raw); isPair || Lookup(pair, "value") != nil && !r.accepts(raw) {
		v.Printed, raw = strings.TrimSpace(Text(Lookup(pair, "printed"))), Lookup(pair, "value")
		if isBlank := raw == nil || !isImported(s) && Text(raw) == "" && typeOf(raw) == "string"; isBlank && v.Printed != "" {
			raw = Marshal(v.Printed)
		}
	}
	switch kind := typeOf(raw); {
	case kind == "null", !s.Structured && (kind == "object" || kind == "array") && !r.accepts(raw):
		return Value{}
	case kind == "string" && !isImported(s):
		if raw = Marshal(strings.TrimSpace(Text(raw))); Text(raw) == "" {
			return Value{}
		}
	}
	v.JSON = r.decode(r.root, raw)
	return v
}

// decode converts a value from the strict form of schema back to the form of schema itself.
func (r *resolver) decode(schema, raw json.RawMessage) json.RawMessage {
	variants := r.variants(schema)
	if members, ok := Members(raw); ok {
		return r.decodeObject(r.closestObject(variants, members), members)
	}
	items, ok := Items(raw)
	if !ok {
		return coerce(variants, raw)
	}
	var schemas []json.RawMessage
	for _, v := range variants {
		if v.kind == "array" {
			schemas = append(schemas, v.items)
		}
	}
	for i, item := range items {
		items[i] = r.decode(unite(slices.Clone(schemas)), item)
	}
	return Marshal(items)
}

// closestObject returns the object among variants that members fit best.
func (r *resolver) closestObject(variants []variant, members []Member) (closest variant) {
	fewest := -1
	for _, v := range variants {
		misfits := len(v.properties)
		for _, m := range members {
			if p := Lookup(v.properties, m.Name); p != nil && (typeOf(m.Value) == "null" || allows(r.variants(p), m.Value)) {
				misfits--
			} else if p != nil || v.otherMembers() == nil {
				misfits++
			}
		}
		if v.kind == "object" && (fewest < 0 || misfits < fewest) {
			closest, fewest = v, misfits
		}
	}
	return closest
}

// decodeObject expands the list under entriesKey, and drops the nulls that stand for omitted properties.
func (r *resolver) decodeObject(v variant, members []Member) json.RawMessage {
	var out []Member
	add := func(name string, schema, raw json.RawMessage) {
		if Lookup(out, name) == nil {
			out = append(out, Member{name, r.decode(schema, either(raw, null))})
		}
	}
	for _, m := range members {
		switch p := Lookup(v.properties, m.Name); {
		case p == nil && m.Name == entriesKey:
			entries, _ := Items(m.Value)
			for _, entry := range entries {
				pair, _ := Members(entry)
				add(Text(Lookup(pair, "key")), v.otherMembers(), Lookup(pair, "value"))
			}
		case p == nil:
			add(m.Name, v.otherMembers(), m.Value)
		case typeOf(m.Value) != "null" || allows(r.variants(p), m.Value):
			add(m.Name, p, m.Value)
		}
	}
	return Object(out)
}

// allows reports whether one of variants has the type of raw and, if it is an enum, lists raw.
func allows(variants []variant, raw json.RawMessage) bool {
	kind := typeOf(raw)
	return slices.ContainsFunc(variants, func(v variant) bool {
		isListed := v.enum == nil || kind != "string" || slices.ContainsFunc(v.enum, func(o json.RawMessage) bool { return Text(o) == Text(raw) })
		return isListed && (v.kind == kind || v.kind == "integer" && kind == "number")
	})
}

// coerce returns the scalar raw in a form that variants allow, if there is one with the same meaning.
func coerce(variants []variant, raw json.RawMessage) json.RawMessage {
	if typeOf(raw) == "null" || allows(variants, raw) {
		return raw
	}
	text := strings.TrimSpace(Text(raw))
	candidates := []json.RawMessage{Marshal(text), compact([]byte(text)), booleans[strings.ToLower(text)]}
	for _, v := range variants {
		for _, option := range v.enum {
			if strings.EqualFold(Text(option), text) {
				candidates = append(candidates, option)
			}
		}
	}
	if i := slices.IndexFunc(candidates, func(c json.RawMessage) bool { return typeOf(c) != "null" && allows(variants, c) }); i >= 0 {
		return candidates[i]
	}
	return raw
}

var booleans = map[string]json.RawMessage{"yes": []byte("true"), "true": []byte("true"), "no": []byte("false"), "false": []byte("false")}
