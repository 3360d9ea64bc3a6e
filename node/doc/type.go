package doc

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
)

// Type is a document type: a named schema. Types are data; the shipped ones and
// those an admin adds have the same form.
type Type struct {
	Name     string      `json:"name"`
	Title    string      `json:"title"`
	Keywords []string    `json:"keywords,omitempty"` // words that speak for this type when it is recognised
	Fields   []FieldSpec `json:"fields"`
	Needed   []string    `json:"needed,omitempty"`    // names of the fields whose values must be sure; none: all of them
	Checks   []string    `json:"checks,omitempty"`    // names of cross-field checks: net+tax=gross …
	OpenKeys bool        `json:"open_keys,omitempty"` // also report key and value pairs no field names
	// TwoFrom is the total from which two people have to approve a document: 5000. Empty: none.
	// It applies to every currency that TwoFromByCurrency does not list.
	TwoFrom string `json:"two_people_from,omitempty"`
	// TwoFromByCurrency maps currency codes to their own limits. See [Type.ApprovalLimit].
	TwoFromByCurrency map[string]string `json:"two_people_from_by_currency,omitempty"`
	// Schema is the JSON Schema from which the type was imported. Results are also returned in its shape.
	Schema json.RawMessage `json:"json_schema,omitempty"`
	// OnRequest excludes the type from detection. A document gets it only if its sender or a reviewer chooses it.
	OnRequest bool `json:"on_request,omitempty"`
	// AlwaysAsk sends every document of a user's type to the language model, even if its layout is learned.
	AlwaysAsk bool `json:"always_ask,omitempty"`
	// Kind states whether the documents are invoices. If it is empty, [Type.EffectiveKind] derives it from the fields.
	Kind TypeKind `json:"kind,omitempty"`
	// Instructions is a text that a language model receives with every request for the values of this type.
	Instructions string `json:"instructions,omitempty"`
	// Places shows where stored documents print the values that no label finds, oldest first.
	Places []FieldPlace `json:"places,omitempty"`
	// Rules are the organisation's own conditions. A document that fails one waits for review.
	Rules []Rule `json:"rules,omitempty"`
	// DueWithin is the time after its receipt by which a document must be reviewed, such as 4h or 2d. Empty: none.
	DueWithin string `json:"due_within,omitempty"`
	// IdentifiedBy names the fields that together identify a document. A second document with the same values waits as a
	// duplicate. In a TypeFile, nil keeps the stored names.
	IdentifiedBy []string `json:"identified_by,omitzero"`
	// Disabled reports that the organisation has switched this built-in type off, so that no new document gets it. The
	// catalogue sets it; it is not part of the definition.
	Disabled bool `json:"disabled,omitempty"`
}

// FieldSpec is one field of a type.
type FieldSpec struct {
	Name     string      `json:"name"`
	Title    string      `json:"title,omitempty"`
	Type     FieldType   `json:"type"`
	Labels   []string    `json:"labels,omitempty"`  // words that stand near the value, in any language
	Aliases  []string    `json:"aliases,omitempty"` // other names of this field in labelled sets and exports
	Required bool        `json:"required,omitempty"`
	Optional bool        `json:"optional,omitempty"` // though it is needed, a document may lack it
	Repeated bool        `json:"repeated,omitempty"` // a document may have several values: the parties of a contract
	Hint     string      `json:"hint,omitempty"`     // one of Hints: where it stands, or how it is told from others
	Pattern  string      `json:"pattern,omitempty"`  // RE2 that the canonical value must match
	Columns  []FieldSpec `json:"columns,omitempty"`  // for tables
	// Description says in words what the value is, for people and for language models.
	Description string `json:"description,omitempty"`
	// Pointer is the JSON pointer of the property in Type.Schema. The pointer of a column is relative to its row.
	Pointer string `json:"pointer,omitempty"`
	// Schema is the self-contained JSON Schema of one value of an imported field or column. A table has none.
	Schema json.RawMessage `json:"json_schema,omitempty"`
	// Structured reports that a value is JSON that matches Schema, such as a dictionary or a list within a row.
	Structured bool `json:"structured,omitempty"`
}

// Values gives the values that a label of the field says, in any form: only those of a repeated
// field stand one a line. An empty label has none.
func (f FieldSpec) Values(label string) []string {
	if label == "" || f.Repeated {
		return SplitValues(label)
	}
	return []string{label}
}

var nameForm = regexp.MustCompile(`^[a-z][a-z0-9_]{0,62}$`)

var fieldTypes = []FieldType{
	Text, Name, Address, Money, Number, Percent, Date, Identifier, IBAN, VATID,
	Currency, Country, Email, Phone, Duration, Choice, YesNo, Table,
}

// Validate says what is wrong with t, naming the field, or gives nil.
func (t Type) Validate() error {
	if !nameForm.MatchString(t.Name) {
		return Errorf(Invalid, "type name %q: use lower-case letters, digits and _, starting with a letter", t.Name)
	}
	if err := t.checkLimits(); err != nil {
		return err
	}
	if err := t.validateKind(); err != nil {
		return err
	}
	if err := t.validatePlaces(); err != nil {
		return err
	}
	if _, err := ParseDueWithin(t.DueWithin); err != nil {
		return err
	}
	if err := t.validateIdentifiedBy(); err != nil {
		return err
	}
	if len(t.Fields) == 0 && !t.OpenKeys {
		return Errorf(Invalid, "type %s: has no fields", t.Name)
	}
	if t.TwoFrom != "" && (!IsDecimal(t.TwoFrom) || t.TwoFrom[0] == '-') {
		return Errorf(Invalid, "type %s: \"two_people_from\" is %q; write an amount, such as 5000", t.Name, t.TwoFrom)
	}
	if err := t.validateCurrencyLimits(); err != nil {
		return err
	}
	if t.Needed != nil && len(t.Needed) == 0 {
		return Errorf(Invalid, "type %s: \"needed\" lists no field; omit it to require every value for automatic approval", t.Name)
	}
	for _, name := range t.Needed {
		if _, ok := t.Field(name); !ok {
			return Errorf(Invalid, "type %s: \"needed\" names %q, and there is no such field", t.Name, name)
		}
	}
	if err := validateFields("type "+t.Name, t.Fields, true); err != nil {
		return err
	}
	if err := t.ValidateChecks(); err != nil {
		return err
	}
	return t.validateSchema()
}

func validateFields(where string, specs []FieldSpec, tables bool) error {
	seen := map[string]bool{}
	for _, f := range specs {
		at := where + ", field " + f.Name
		switch {
		case !nameForm.MatchString(f.Name):
			return Errorf(Invalid, "%s: field name %q: use lower-case letters, digits and _, starting with a letter", where, f.Name)
		case seen[f.Name]:
			return Errorf(Invalid, "%s: duplicate name", at)
		case !slices.Contains(fieldTypes, f.Type):
			return Errorf(Invalid, "%s: unknown field type %q", at, f.Type)
		case f.Type == Table && (!tables || len(f.Columns) == 0):
			return Errorf(Invalid, "%s: a table needs columns and cannot be nested in another table", at)
		case f.Required && f.Optional:
			return Errorf(Invalid, "%s: a field cannot be both required and optional", at)
		case f.Repeated && (f.Type == Table || f.Type == Currency || !tables):
			return Errorf(Invalid, "%s: a table, its columns and a currency cannot be repeated: a table has rows already", at)
		}
		seen[f.Name] = true
		if err := f.checkHint(); err != nil {
			return Errorf(Invalid, "%s: %w", at, err)
		}
		if _, err := regexp.Compile(f.Pattern); err != nil {
			return Errorf(Invalid, "%s: pattern: %v", at, err)
		}
		if f.Type == Table {
			if err := validateFields(at, f.Columns, false); err != nil {
				return err
			}
		}
	}
	return nil
}

// Field gives the spec called name.
func (t Type) Field(name string) (FieldSpec, bool) {
	i := slices.IndexFunc(t.Fields, func(f FieldSpec) bool { return f.Name == name })
	if i < 0 {
		return FieldSpec{}, false
	}
	return t.Fields[i], true
}

// Meant gives the field that a label of a labelled set means: by name or by alias.
func (t Type) Meant(label string) (FieldSpec, bool) {
	if f, ok := t.Field(label); ok {
		return f, true
	}
	i := slices.IndexFunc(t.Fields, func(f FieldSpec) bool { return slices.Contains(f.Aliases, label) })
	if i < 0 {
		return FieldSpec{}, false
	}
	return t.Fields[i], true
}

// Revision is the digest of the definition: it changes when anything in it
// does, and is part of the cache key. It ignores AlwaysAsk, Rules, DueWithin and IdentifiedBy, which do not affect how a
// document is read, so that changing them keeps what was learned.
// Stating the kind that the type has by default does not change the revision either.
func (t Type) Revision() string {
	t = t.ForExtraction()
	t.AlwaysAsk = false
	if t.Kind == defaultKind(t.Fields) {
		t.Kind = ""
	}
	b, err := json.Marshal(t)
	if err != nil {
		panic("doc: type does not marshal: " + err.Error()) // plain strings and slices always do
	}
	sum := sha256.Sum256(b)
	return "sha256:" + hex.EncodeToString(sum[:8])
}

// CleanLabel is the form in which labels and page words are compared: lower
// case, without punctuation at the ends.
func CleanLabel(s string) string {
	return strings.Trim(strings.ToLower(strings.Join(strings.Fields(s), " ")), ".:;,#* ")
}
