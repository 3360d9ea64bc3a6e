package pdffile

import (
	"encoding/hex"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// mergedForm is the interactive form of a Merger's file.
type mergedForm struct {
	fields           Array           // at the top level
	names            map[string]bool // of fields
	fonts            Dict
	needsAppearances bool
	files            int // that had fields
}

// selectFields reduces the form fields of a file to those with a widget among annotations. It returns the top-level fields.
func selectFields(annotations Array) (roots Array) {
	seen := map[Ref]bool{}
	isNew := func(o Object) bool {
		ref, isRef := o.(Ref)
		repeated := isRef && seen[ref]
		seen[ref] = true
		return !repeated
	}
	for _, o := range annotations {
		if As[Name](As[Dict](o)["Subtype"]) != "Widget" || !isNew(o) {
			continue
		}
		delete(As[Dict](o), "Kids")
		for more := true; more; {
			field := As[Dict](o)
			delete(field, "AA")
			if As[Dict](field["V"])["ByteRange"] != nil { // a digital signature is invalid in another file
				delete(field, "V")
			}
			parent := As[Dict](field["Parent"])
			if _, isRef := field["Parent"].(Ref); !isRef || parent == nil {
				delete(parent, "Kids")
				roots = append(roots, o)
				break
			}
			if more = isNew(field["Parent"]); more {
				delete(parent, "Kids")
			}
			parent["Kids"], o = append(As[Array](parent["Kids"]), o), field["Parent"]
		}
	}
	return roots
}

// add adds the top-level fields of one file, whose form dictionary is source. Fields with the same name share their
// value, so a field whose name an earlier file uses gets a prefix such as "form2".
func (f *mergedForm) add(w *Writer, source Dict, roots Array) {
	if source == nil || len(roots) == 0 {
		return
	}
	f.files++
	f.needsAppearances = f.needsAppearances || As[bool](source["NeedAppearances"])
	var renamed Array
	names := map[string]bool{}
	for _, o := range roots {
		field := As[Dict](o)
		for _, key := range []Name{"DA", "Q"} {
			if field[key] == nil {
				field[key] = source[key]
			}
		}
		if name := nameKey(As[Literal](field["T"])); f.names[name] {
			renamed = append(renamed, o)
		} else {
			names[name], f.fields = true, append(f.fields, w.format(o))
		}
	}
	maps.Copy(f.names, names)
	if len(renamed) > 0 {
		prefix := fmt.Sprint("form", f.files)
		for f.names[prefix] {
			prefix += "x"
		}
		parent := w.Reserve()
		for _, o := range renamed {
			As[Dict](o)["Parent"] = parent
		}
		w.Set(parent, Dict{"T": Literal("(" + prefix + ")"), "Kids": renamed})
		f.names[prefix], f.fields = true, append(f.fields, parent)
	}
	fonts := As[Dict](As[Dict](source["DR"])["Font"])
	for _, name := range slices.Sorted(maps.Keys(fonts)) {
		if f.fonts[name] == nil {
			f.fonts[name] = w.format(fonts[name])
		}
	}
}

// nameKey returns a key that is equal for the spellings of one field name: as text or hexadecimal, in one or two bytes
// per character.
func nameKey(name Literal) string {
	text := strings.Trim(string(name), "()")
	if strings.HasPrefix(string(name), "<") {
		b, _ := hex.DecodeString(strings.Trim(text, "<>")) // PDFium writes valid digits
		text = string(b)
	}
	return strings.NewReplacer("\xfe\xff", "", "\x00", "", `\`, "").Replace(text)
}
