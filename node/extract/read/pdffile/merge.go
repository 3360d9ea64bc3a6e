package pdffile

import (
	"context"
	"fmt"
	"io"
	"maps"
)

// pageKeys are the entries of a page that a Merger copies. The others, such as article threads and an editor's private
// data, may lead to the content of other pages.
var pageKeys = []Name{"Contents", "Resources", "MediaBox", "CropBox", "BleedBox", "TrimBox", "ArtBox", "Rotate", "UserUnit", "Group", "Annots"}

// Merger writes one PDF from the pages of several files. It retains nothing of a file after AddPages has returned.
// The IDs of documents derive from its output, which must therefore not change.
type Merger struct {
	w      *Writer
	tree   ID
	pages  Array // of ID
	form   mergedForm
	layers map[Name]Array // the entries OCGs, OFF and AS of the optional content
}

// NewMerger starts a PDF of count pages. The caller must add a page at each position, in any order.
func NewMerger(w io.Writer, count int) *Merger {
	m := &Merger{w: NewWriter(w), form: mergedForm{names: map[string]bool{}, fonts: Dict{}}, layers: map[Name]Array{}}
	m.tree = m.w.Reserve()
	for range count {
		m.pages = append(m.pages, m.w.Reserve())
	}
	return m
}

// Size returns the number of bytes that were written so far.
func (m *Merger) Size() int { return m.w.size }

// AddPage writes the page at a position, from 0.
func (m *Merger) AddPage(position int, page Dict) {
	page = maps.Clone(page)
	page["Type"], page["Parent"] = Name("Page"), m.tree
	m.w.Set(As[ID](m.pages[position]), page)
}

// AddPages copies the pages of f with the given indices to the corresponding positions, with their annotations, form
// fields and the visibility of their layers. It copies nothing of f's other pages. f is unusable afterwards.
func (m *Merger) AddPages(ctx context.Context, f *File, indices, positions []int) error {
	all, catalogue := f.listPages(), maps.Clone(As[Dict](f.Trailer["Root"]))
	var pages Array
	for i, index := range indices {
		if index < 0 || index >= len(all) {
			return fmt.Errorf("copy page %d of %d: %w", index+1, len(all), ErrSyntax)
		}
		page := Dict{}
		for _, key := range pageKeys {
			page[key] = As[Dict](all[index])[key]
		}
		pages = append(pages, page)
		if ref, ok := all[index].(Ref); ok {
			m.w.copies[ref] = As[ID](m.pages[positions[i]])
		}
	}
	annotations := m.detach(f, all, pages)
	fields := selectFields(annotations)
	if _, err := pruneResources(ctx, pages, func(Dict) {}); err != nil {
		return err
	}
	m.form.add(m.w, As[Dict](catalogue["AcroForm"]), fields)
	m.addLayers(As[Dict](catalogue["OCProperties"]))
	for i, page := range pages {
		m.AddPage(positions[i], As[Dict](page))
	}
	m.w.writePending()
	m.w.pending = nil
	clear(m.w.copies)
	return f.Err()
}

// detach cuts every path from the kept pages to the other pages of f, and returns the annotations of the kept pages.
// all holds the original of every page, and kept the copies.
func (m *Merger) detach(f *File, all, kept Array) (annotations Array) {
	isKept := map[Ref]bool{}
	for _, page := range kept {
		for _, o := range As[Array](As[Dict](page)["Annots"]) {
			if As[Dict](o) == nil {
				continue
			}
			if ref, ok := o.(Ref); ok {
				isKept[ref] = true
			}
			annotations = append(annotations, o)
			m.removeLinks(As[Dict](o))
		}
	}
	remove := func(o Object) {
		if ref, ok := o.(Ref); ok && !isKept[ref] {
			f.objects[ref.number] = nil
		}
	}
	for _, page := range all {
		for _, annotation := range As[Array](As[Dict](page)["Annots"]) {
			remove(annotation)
		}
		remove(page)
	}
	remove(f.Trailer["Root"])
	return annotations
}

// removeLinks removes the actions and destinations of an annotation, except for web links and links to copied pages.
func (m *Merger) removeLinks(annotation Dict) {
	action, destination := As[Dict](annotation["A"]), As[Array](annotation["Dest"])
	for _, key := range []Name{"A", "AA", "PA", "Dest", "P", "StructParent"} {
		delete(annotation, key)
	}
	switch As[Name](action["S"]) {
	case "URI":
		annotation["A"] = Dict{"S": Name("URI"), "URI": action["URI"]}
	case "GoTo":
		destination = As[Array](action["D"])
	}
	if len(destination) > 0 {
		if page, ok := destination[0].(Ref); ok && m.w.copies[page] != 0 {
			annotation["Dest"] = destination
		}
	}
}

// addLayers records which of a file's optional content is hidden. Without that, all layers would be visible.
func (m *Merger) addLayers(properties Dict) {
	config := As[Dict](properties["D"])
	groups, hidden := As[Array](properties["OCGs"]), List(config["OFF"])
	if As[Name](config["BaseState"]) == "OFF" {
		visible := map[Ref]bool{}
		for _, o := range List(config["ON"]) {
			if ref, ok := o.(Ref); ok {
				visible[ref] = true
			}
		}
		for _, o := range groups {
			if ref, ok := o.(Ref); ok && !visible[ref] {
				hidden = append(hidden, o)
			}
		}
	}
	add := func(key Name, items Array) {
		for _, o := range items {
			m.layers[key] = append(m.layers[key], m.w.format(o))
		}
	}
	add("OCGs", groups)
	add("OFF", hidden)
	add("AS", List(config["AS"]))
}

// Close writes the end of the file, and returns the first write error.
func (m *Merger) Close() error {
	m.w.Set(m.tree, Dict{"Type": Name("Pages"), "Kids": m.pages, "Count": len(m.pages)})
	root := Dict{"Type": Name("Catalog"), "Pages": m.tree}
	if len(m.form.fields) > 0 {
		root["AcroForm"] = Dict{"Fields": m.form.fields, "NeedAppearances": m.form.needsAppearances, "DR": Dict{"Font": m.form.fonts}}
	}
	if len(m.layers["OCGs"]) > 0 {
		root["OCProperties"] = Dict{"OCGs": m.layers["OCGs"], "D": Dict{"OFF": m.layers["OFF"], "AS": m.layers["AS"]}}
	}
	return m.w.Close(m.w.Add(root), nil)
}
