package doctypes

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Use is something that prevents the deletion of a type.
type Use struct {
	Kind string // one of the keys of useNames
	Name string // identifies one of several, or is empty. For UseDocuments, it is their number
}

// The kinds of a Use.
const (
	UseDocuments  = "documents"
	UseConnection = "connection"
	UseFolder     = "folder"
	UseDevice     = "device"
	UseScope      = "scope"
	UseRetention  = "retention"
	UseModels     = "models"
	UseTemplate   = "template"
)

var useNames = map[string]string{
	UseDocuments: "stored documents", UseConnection: "a connection", UseFolder: "a folder in the configuration file",
	UseDevice: "a device", UseScope: "an access scope", UseRetention: "a retention rule",
	UseModels: "a route, privacy rule, spending limit or waiting rule of language models", UseTemplate: "an export template",
}

func (u Use) String() string {
	if u.Name == "" {
		return useNames[u.Kind]
	}
	return fmt.Sprintf("%s (%s)", useNames[u.Kind], u.Name)
}

// inUseError returns the Conflict that refuses to delete the named type.
func inUseError(name string, uses []Use) error {
	texts := make([]string, len(uses))
	for i, u := range uses {
		texts[i] = u.String()
	}
	return doc.Errorf(doc.Conflict, "document type %s was not deleted, because it is used by %s: erase or change these first",
		name, strings.Join(texts, ", "))
}

// FindReferences returns a Use for each of settings, which holds JSON by key, that names the type or cannot be read.
// describe returns the Use for a key and its setting.
func FindReferences(typeName string, settings map[string][]byte, describe func(key string, setting any) Use) (uses []Use) {
	for _, key := range slices.Sorted(maps.Keys(settings)) {
		var setting any
		if json.Unmarshal(settings[key], &setting) != nil || refersTo(typeName, setting) {
			uses = append(uses, describe(key, setting))
		}
	}
	return uses
}

// refersTo reports whether a decoded setting names the type at any depth. Searching by member instead of by kind of
// setting also covers the members that are added later.
func refersTo(typeName string, setting any) bool {
	switch v := setting.(type) {
	case []any:
		return slices.ContainsFunc(v, func(item any) bool { return refersTo(typeName, item) })
	case map[string]any:
		for member, value := range v {
			if namesType(typeName, member, value) || member != "former_filters" && refersTo(typeName, value) {
				return true
			}
		}
	}
	return false
}

// namesType reports whether value, that of the given member, is or lists the name of the type.
func namesType(typeName, member string, value any) bool {
	switch v := value.(type) {
	case []any:
		return member == "types" && slices.Contains(v, any(typeName))
	case string:
		if member == "sees" || member == "types" { // GROUP = TYPE, TYPE; GROUP = TYPE
			return slices.Contains(strings.FieldsFunc(v, func(r rune) bool { return strings.ContainsRune("=,; \t\r\n", r) }), typeName)
		}
		return member == "type" && v == typeName
	}
	return false
}
