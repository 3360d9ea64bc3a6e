package jsonschema

import (
	"cmp"

	"github.com/recto-edge/recto/node/doc"
)

// The types of a Property that no field has.
const (
	Group      doc.FieldType = "group" // an object with fixed properties
	Structured doc.FieldType = "json"  // see doc.FieldSpec.Structured
)

// Property is the part of a subschema that an editor shows.
type Property struct {
	// ID is unique within the schema. It is empty for a property that Edit is to add.
	ID string
	// Key is the name of the property, and Pointer is as in doc.FieldSpec. Edit ignores Pointer.
	Key, Pointer       string
	Title, Description string
	Type               doc.FieldType
	Required, Repeated bool
	Options            []string
	Children           []Property // of a group or a table

	node *node
}

const rootID = "#"

// Properties returns the properties of a schema. A top level that is not an object with fixed properties counts as one
// property. Errors: Invalid.
func Properties(schema []byte) ([]Property, error) {
	c, err := compile(schema)
	if err != nil {
		return nil, err
	}
	return propertiesOf(c.layout), nil
}

func propertiesOf(layout *node) []Property {
	top := propertyOf(layout, rootID)
	if top.Type == Group {
		return top.Children
	}
	top.Key = topLevelName(layout)
	top.Title = titleOf("", top.Key)
	return []Property{top}
}

// topLevelName returns the name of the only field of a schema that is not a record.
func topLevelName(layout *node) string {
	if layout.kinds == kindArray {
		return "items"
	}
	return "value"
}

func propertyOf(n *node, id string) Property {
	item := cmp.Or(n.item, n)
	p := Property{
		ID: id, Key: n.key, Pointer: n.pointer, Title: titleOf(n.body.text("title"), n.key), node: n,
		Description: cmp.Or(n.body.text("description"), item.body.text("description")),
		Required:    n.required && !n.nullable, Repeated: n.form == formRepeated,
	}
	switch n.form {
	case formRecord:
		p.Type = Group
	case formTable:
		p.Type = doc.Table
	case formStructured:
		p.Type = Structured
	default:
		p.Type = fieldTypeOf(item.summary)
		for _, option := range item.options {
			p.Options = append(p.Options, optionText(option))
		}
	}
	for _, child := range item.children {
		childID := childPointer(id, child.key)
		if child.isRest {
			childID = id + "/~" // no escaped key has this form
		}
		p.Children = append(p.Children, propertyOf(child, childID))
	}
	return p
}

func optionText(option any) string {
	if text, ok := option.(string); ok {
		return text
	}
	return string(encode(option))
}

func (p Property) isList() bool { return p.Repeated || p.Type == doc.Table }

func (p Property) isRecord() bool { return p.Type == Group || p.Type == doc.Table }

// jsonType returns the keyword "type" for the value of p, or for one item if p is a list.
func (p Property) jsonType() string {
	switch {
	case p.isRecord(), p.Type == Structured:
		return "object"
	case p.Type == doc.YesNo:
		return "boolean"
	case isNumeric(p.Type):
		return "number"
	}
	return "string"
}

// HasKey reports whether Key is a name in the schema. The top level and the additional properties of an object have none.
func (p Property) HasKey() bool { return p.ID != rootID && (p.node == nil || !p.node.isRest) }
