package node

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// findTypeUses returns the documents and settings that name a type.
func (n *Node) findTypeUses(ctx context.Context, name string) (uses []doctypes.Use, err error) {
	if !n.record.IsIndexComplete() {
		return nil, doc.Errorf(doc.Unavailable, "cannot count the documents of the type while the index is rebuilt: try again later")
	}
	stored, err := n.record.List(ctx, doc.Query{Type: name, Limit: 1})
	if err != nil {
		return nil, err
	}
	erased, err := n.record.List(ctx, doc.Query{Type: name, State: doc.StateErased, Limit: 1})
	if err != nil {
		return nil, err
	}
	if count := stored.Matched - erased.Matched; count > 0 {
		uses = append(uses, doctypes.Use{Kind: doctypes.UseDocuments, Name: strconv.Itoa(count)})
	}
	uses = append(uses, n.findConnectionUses(name, all.Kinds())...)
	for _, s := range []struct {
		kind string
		name func(key string, members map[string]any) string
		use  string
	}{
		{auth.KindSight, useKey, doctypes.UseScope},
		{"keeping", func(string, map[string]any) string { return "" }, doctypes.UseRetention},
		{"export_template", func(_ string, members map[string]any) string { return fmt.Sprint(members["name"]) }, doctypes.UseTemplate},
		{"cloud", func(string, map[string]any) string { return "" }, doctypes.UseModels},
	} {
		uses = append(uses, doctypes.FindReferences(name, n.members.State().List(s.kind), func(key string, setting any) doctypes.Use {
			members, _ := setting.(map[string]any)
			return doctypes.Use{Kind: s.use, Name: s.name(key, members)}
		})...)
	}
	return uses, nil
}

// findConnectionUses returns the connections of the given kinds, the configured folders and the devices that name a type.
func (n *Node) findConnectionUses(name string, kinds []connect.Kind) (uses []doctypes.Use) {
	for _, kind := range kinds {
		uses = append(uses, doctypes.FindReferences(name, n.secrets.List(kind.Name), func(key string, _ any) doctypes.Use {
			return doctypes.Use{Kind: doctypes.UseConnection, Name: kind.Name + " " + key}
		})...)
	}
	for _, folder := range n.cfg.Folder {
		if folder.Type == name {
			uses = append(uses, doctypes.Use{Kind: doctypes.UseFolder, Name: folder.Path})
		}
	}
	return append(uses, doctypes.FindReferences(name, n.members.State().List(auth.KindStation), func(key string, _ any) doctypes.Use {
		return doctypes.Use{Kind: doctypes.UseDevice, Name: key}
	})...)
}

// checkMayDisable returns Conflict if an input names the type, whose files would then be refused, or if another node would
// ignore that the type is switched off.
func (n *Node) checkMayDisable(name string) error {
	var inputs []string
	kinds := slices.DeleteFunc(slices.Clone(all.Kinds()), func(k connect.Kind) bool { return k.Listing.Group != connect.Inputs })
	for _, use := range n.findConnectionUses(name, kinds) {
		inputs = append(inputs, use.Name)
	}
	if len(inputs) > 0 {
		return doc.Errorf(doc.Conflict, "cannot switch off the type %s, because the files of these inputs would be refused: %s. Change their type first",
			name, strings.Join(inputs, ", "))
	}
	return n.members.CheckDisabledTypes()
}

func useKey(key string, _ map[string]any) string { return key }

// forgetType removes the settings that belong to a type which is about to be deleted. A built-in type, which only
// returns to its original definition, keeps what it has learned.
func (n *Node) forgetType(ctx context.Context, name string) error {
	if _, err := types.Find(types.Shipped(), name); err == nil {
		return n.learner.DeleteFreeAreas(ctx, name)
	}
	return n.learner.ForgetType(ctx, name)
}
