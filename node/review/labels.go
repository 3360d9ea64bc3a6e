package review

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/entered"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// labelsOf gives the canonical labels that c says of the fields it names.
func labelsOf(r doc.Result, t doc.Type, c doc.Correction, h value.Hints) (map[string]string, error) {
	labels := map[string]string{}
	for name, v := range c.Fields {
		spec, err := specOf(r, t, name)
		if err != nil {
			return nil, err
		}
		switch {
		case v == nil && spec.Type != doc.Table:
			labels[name] = ""
		case v == nil:
		case spec.Type == doc.Table:
			return nil, doc.Errorf(doc.Invalid, "%s is a table: send its rows under \"rows\"", name)
		case spec.Repeated:
			return nil, doc.Errorf(doc.Invalid, "%s is repeated: send all its values as a list under \"values\"", name)
		default:
			if labels[name], err = readInput(spec, *v, r.Values(name), h); err != nil {
				return nil, err
			}
		}
	}
	for name, values := range c.Values {
		spec, err := specOf(r, t, name)
		if err != nil {
			return nil, err
		}
		if _, twice := labels[name]; twice || !spec.Repeated {
			return nil, doc.Errorf(doc.Invalid, "%s: \"values\" is for repeated fields, each named once; send a single value under \"fields\"", name)
		}
		if labels[name], err = canonicals(spec, values, r.Values(name), h); err != nil {
			return nil, err
		}
	}
	return labels, checkBuiltInPatterns(t, labels)
}

// checkBuiltInPatterns returns an error if t is built in, and one of labels does not match the pattern of its field.
func checkBuiltInPatterns(t doc.Type, labels map[string]string) error {
	if types.IsCustom(t) {
		return nil
	}
	for name, label := range labels {
		spec, ok := t.Field(name)
		if !ok {
			spec, _ = payment.Field(t, name)
		}
		for _, v := range spec.Values(label) {
			if err := checkPattern(spec, v); err != nil {
				return err
			}
		}
	}
	return nil
}

// standing gives what a correction says of the fields that it does not name: those that the person
// looked at are right as they stand, and where the document is approved, so are the others.
func standing(r doc.Result, t doc.Type, c doc.Correction, named map[string]string, scope reviewScope) (seen, unseen map[string]string, err error) {
	seen, unseen = map[string]string{}, map[string]string{}
	for _, name := range c.Seen {
		if _, err := specOf(r, t, name); err != nil {
			return nil, nil, err
		}
	}
	for _, spec := range t.Fields {
		if slices.Contains(scope.unseen, spec.Name) {
			continue
		}
		if spec.Type == doc.Table && c.Approve && r.Field(spec.Name) == nil {
			unseen[spec.Name] = "" // there is none, or it would keep the document open
		}
		if _, is := named[spec.Name]; is || spec.Type == doc.Table {
			continue
		}
		values := r.Values(spec.Name)
		if !spec.Repeated {
			values = values[:min(len(values), 1)]
		}
		switch label := doc.JoinValues(values); {
		case slices.Contains(scope.checked, spec.Name):
			seen[spec.Name] = label
		case c.Approve:
			unseen[spec.Name] = label
		}
	}
	return seen, unseen, nil
}

// canonicals gives the label of a repeated field: its values in canonical form, each once.
func canonicals(spec doc.FieldSpec, values, current []string, h value.Hints) (string, error) {
	var out []string
	for _, v := range values {
		value, err := readInput(spec, v, current, h)
		if err != nil {
			return "", err
		}
		if spec.Schema != nil || !slices.Contains(out, value) { // a JSON array may repeat a value
			out = append(out, value)
		}
	}
	return doc.JoinValues(out), nil
}

// specOf gives the spec of a field of t, or of one that a type with open keys
// found by itself.
func specOf(r doc.Result, t doc.Type, name string) (doc.FieldSpec, error) {
	if spec, ok := t.Field(name); ok {
		return spec, nil
	}
	if spec, ok := payment.Field(t, name); ok {
		return spec, nil
	}
	if f := r.Field(name); f != nil {
		return doc.FieldSpec{Name: name, Type: f.Type}, nil
	}
	names := make([]string, len(t.Fields))
	for i, f := range t.Fields {
		names[i] = f.Name
	}
	return doc.FieldSpec{}, doc.Errorf(doc.Invalid, "type %s has no field %q; it has: %s", t.Name, name, strings.Join(names, ", "))
}

// forms says how a value of each type is written, for who wrote it otherwise.
var forms = map[doc.FieldType]string{
	doc.Money: "an amount, such as 1234.56", doc.Number: "a number, such as 12.5", doc.Percent: "a percentage, such as 19 or 7.5",
	doc.Date: "a date, such as 2026-11-23", doc.Identifier: "a number or code", doc.IBAN: "an IBAN, such as DE89370400440532013000",
	doc.VATID: "a VAT number with its country, such as DE123456789", doc.Currency: "a currency, such as EUR", doc.Country: "a country, such as DE",
	doc.Email: "an e-mail address", doc.Phone: "a phone number",
	doc.Duration: "a duration, such as 18 months", doc.YesNo: "yes or no",
}

// canonical returns the value for a reviewer's text. The value may break a constraint of its field.
func canonical(spec doc.FieldSpec, text string, h value.Hints) (string, error) {
	v, isParsed, err := jsonschema.ParseInput(spec, text)
	if err == nil && !isParsed {
		v, err = parseByType(spec, text, h)
	}
	if err != nil {
		return "", err
	}
	return v, jsonschema.CheckType(spec, v)
}

func parseByType(spec doc.FieldSpec, v string, h value.Hints) (string, error) {
	form := forms[spec.Type]
	if form == "" {
		form = "a text"
	}
	parsed, fault := entered.Parse(spec.Type, v, h, nil)
	if fault == entered.Malformed {
		return "", doc.Errorf(doc.Invalid, "%s: invalid value, expected %s; use null when the document has none", spec.Name, form)
	}
	if err := inputError(spec, v, fault); err != nil {
		return "", err
	}
	return parsed.Value, nil
}

// checkPattern returns an error if the canonical value v does not match the pattern of its field.
func checkPattern(spec doc.FieldSpec, v string) error {
	if re, err := regexp.Compile(spec.Pattern); err == nil && !re.MatchString(v) {
		return doc.Errorf(doc.Invalid, "%s: the value does not match the pattern required by its type: %s", spec.Name, spec.Pattern)
	}
	return nil
}

// vendorOf gives a key for who made a document: what a person said of the seller,
// else what stands at its head.
func vendorOf(t doc.Type, labels map[string]string, reading doc.Reading) string {
	for _, wanted := range []func(doc.FieldSpec) bool{
		func(s doc.FieldSpec) bool { return s.Type == doc.VATID && s.Role().Party() == doc.PartySeller },
		func(s doc.FieldSpec) bool {
			return s.Type == doc.Name && (s.Role() == doc.RoleLetterhead || s.Role().Party() == doc.PartySeller)
		},
	} {
		for _, s := range t.Fields {
			if v := labels[s.Name]; v != "" && wanted(s) {
				return strings.ReplaceAll(value.CompareForm(s.Type, v), " ", "")
			}
		}
	}
	return fields.Vendor(doc.Reading{Pages: pageroles.HeadFirst(reading.Pages)})
}
