// Package typeimport converts an imported file to the document type that is saved for it. The command and the API both
// import through it.
package typeimport

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/textmatch"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// Options holds what the user states besides the file.
type Options struct {
	Name         string  // if not empty, replaces the name that the file gives
	Detect       bool    // detect the type even if its schema resembles another type
	AlwaysAsk    *bool   // nil keeps the setting
	Instructions *string // nil keeps the instructions
}

// Import is a converted file.
type Import struct {
	File doc.TypeFile
	// Rival names the type that the schema resembles, if the imported type is therefore used only on request.
	Rival string
}

// Parse converts a type definition or a JSON Schema. all holds the existing types.
func Parse(raw []byte, all []doc.Type, o Options) (Import, error) {
	if jsonschema.IsSchema(raw) {
		return ParseSchema(raw, all, o)
	}
	file, err := types.DecodeFile(raw)
	file.Name = cmp.Or(o.Name, file.Name)
	return o.apply(Import{File: file}), err
}

// ParseSchema converts a JSON Schema. Only Options.Name can make it replace a type in all, whose settings it then keeps. A
// schema that is named after its title is refused with Conflict if a type has that name or title.
func ParseSchema(raw []byte, all []doc.Type, o Options) (Import, error) {
	t, err := jsonschema.Convert(raw, o.Name)
	if err != nil {
		return Import{}, err
	}
	if t.Name == "" {
		return Import{}, doc.Errorf(doc.Invalid, "the JSON Schema has no title: name the type with --name")
	}
	if o.Name == "" {
		if _, err := types.Find(all, t.Name); err == nil {
			const format = "the JSON Schema would replace the type %[1]s: give the new type another name with --name, or replace that type with --name %[1]s"
			return Import{}, doc.Errorf(doc.Conflict, format, t.Name)
		}
		if other, found := FindByTitle(all, t); found {
			const format = "the type %[1]s already has the title %[2]q: give the new type a name with --name, or replace that type with --name %[1]s"
			return Import{}, doc.Errorf(doc.Conflict, format, other.Name, other.Title)
		}
	}
	t, rival := jsonschema.ProtectOtherTypes(jsonschema.KeepSettings(t, all), all)
	return o.apply(Import{doc.NewTypeFile(t), rival}), nil
}

func (o Options) apply(out Import) Import {
	if o.Detect {
		out.File.OnRequest, out.Rival = false, ""
	}
	if o.AlwaysAsk != nil {
		out.File.AlwaysAsk = *o.AlwaysAsk
	}
	if o.Instructions != nil {
		out.File.Instructions = strings.TrimSpace(*o.Instructions)
	}
	return out
}

// FindByTitle returns another type in all that has the title of t and is not switched off.
func FindByTitle(all []doc.Type, t doc.Type) (doc.Type, bool) {
	i := slices.IndexFunc(all, func(other doc.Type) bool {
		return other.Name != t.Name && !other.Disabled && t.Title != "" && textmatch.Equal(other.Title, t.Title)
	})
	if i < 0 {
		return doc.Type{}, false
	}
	return all[i], true
}
