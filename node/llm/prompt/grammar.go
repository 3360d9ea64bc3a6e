package prompt

import (
	"encoding/json"
	"strings"
)

// scalarRules defines JSON's scalars, each under the name of its type. The limits on digits end a model's repetition.
const scalarRules = `string ::= "\"" ([^"\\\x00-\x1F] | "\\" (["\\/bfnrt] | "u" [0-9a-fA-F]{4}))* "\""
integer ::= "-"? ("0" | [1-9] [0-9]{0,39})
number ::= integer ("." [0-9]{1,40})? ([eE] [-+]? [0-9]{1,3})?
boolean ::= "true" | "false"
null ::= "null"
`

// Each separator allows one space. A small model that may not write its usual space answers null for printed values.
const (
	grammarColon = ` ":" " "? `
	grammarComma = ` "," " "? `
)

// Grammar converts a response schema of this package to llama.cpp's GBNF. Unlike the grammar that llama-server derives
// from a schema, the result allows no line breaks, so a model cannot indent its answer.
func Grammar(schema []byte) string {
	var b strings.Builder
	schema = compact(schema)
	b.WriteString("root ::= " + grammarExpression(schema) + "\n")
	keywords, _ := Members(schema)
	definitions, _ := Members(Lookup(keywords, "$defs"))
	for _, d := range definitions {
		b.WriteString(d.Name + " ::= " + grammarExpression(d.Value) + "\n")
	}
	return b.String() + scalarRules
}

// grammarExpression returns the GBNF expression for the values of schema.
func grammarExpression(schema json.RawMessage) string {
	keywords, _ := Members(schema)
	if ref := Lookup(keywords, "$ref"); ref != nil {
		return strings.TrimPrefix(Text(ref), "#/$defs/")
	}
	if branches, ok := Items(Lookup(keywords, "anyOf")); ok {
		return grammarChoice(branches, grammarExpression)
	}
	if options, ok := Items(Lookup(keywords, "enum")); ok {
		return grammarChoice(options, grammarLiteral)
	}
	kind := Lookup(keywords, "type")
	if kinds, ok := Items(kind); ok {
		return grammarChoice(kinds, Text)
	}
	switch Text(kind) {
	case "array":
		item := grammarExpression(Lookup(keywords, "items"))
		return `"[" (` + item + ` (` + grammarComma + item + `)*)? "]"`
	case "object":
		properties, _ := Members(Lookup(keywords, "properties"))
		members := make([]string, len(properties))
		for i, p := range properties {
			members[i] = grammarLiteral(Marshal(p.Name)) + grammarColon + grammarExpression(p.Value)
		}
		return `"{" ` + strings.Join(members, grammarComma) + ` "}"`
	}
	return Text(kind)
}

// grammarChoice returns the expression that matches any of items, each converted by convert.
func grammarChoice(items []json.RawMessage, convert func(json.RawMessage) string) string {
	alternatives := make([]string, len(items))
	for i, item := range items {
		alternatives[i] = convert(item)
	}
	return "(" + strings.Join(alternatives, " | ") + ")"
}

var literalEscapes = strings.NewReplacer(`\`, `\\`, `"`, `\"`)

// grammarLiteral returns the expression that matches exactly raw.
func grammarLiteral(raw json.RawMessage) string {
	return `"` + literalEscapes.Replace(string(raw)) + `"`
}
