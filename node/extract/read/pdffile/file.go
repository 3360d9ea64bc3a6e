package pdffile

import (
	"bytes"
	"fmt"
)

// File is a PDF that PDFium has written. Its objects are parsed on first use; changes to a Dict last.
type File struct {
	Trailer Dict

	data    []byte
	offsets map[int]int
	objects map[int]Object
	err     error
}

// Parse reads the cross-reference table of a file that PDFium has written.
func Parse(data []byte) (*File, error) {
	f := &File{data: data, offsets: map[int]int{}, objects: map[int]Object{}}
	p := parser{data: data, at: max(0, bytes.LastIndex(data, []byte("startxref"))), file: f}
	p.next(0)
	if p.at = As[int](p.next(0)); p.at <= 0 || p.at > len(data) || p.next(0) != keyword("xref") {
		return nil, fmt.Errorf("find the cross-reference table: %w", ErrSyntax)
	}
	for {
		first, ok := p.next(0).(int)
		if !ok { // the keyword "trailer"
			break
		}
		for i, count := 0, As[int](p.next(0)); i < count && p.at < len(data); i++ {
			offset, _, use := As[int](p.next(0)), p.next(0), As[keyword](p.next(0))
			if use == "n" && offset > 0 && offset < len(data) {
				f.offsets[first+i] = offset
			}
		}
	}
	if f.Trailer = As[Dict](p.next(0)); As[Dict](f.Trailer["Root"]) == nil {
		return nil, fmt.Errorf("read the trailer: %w", ErrSyntax)
	}
	return f, nil
}

// Err returns an error if an object that was used could not be parsed, and was therefore taken for null.
func (f *File) Err() error { return f.err }

func (f *File) load(number int) Object {
	o, loaded := f.objects[number]
	if loaded || f.offsets[number] == 0 {
		return o
	}
	p := parser{data: f.data, at: f.offsets[number], file: f}
	p.until("obj", 0)
	o = p.next(0)
	if p.skipSpace(); p.accept("stream\r\n") {
		dict, _ := o.(Dict)
		if size, ok := dict["Length"].(int); ok && size >= 0 && size <= len(f.data)-p.at {
			o = &Stream{dict, f.data[p.at : p.at+size : p.at+size]}
		} else if size = bytes.Index(f.data[p.at:], []byte("\r\nendstream\r\nendobj")); dict != nil && size >= 0 {
			o = &Stream{dict, f.data[p.at : p.at+size : p.at+size]}
		} else {
			p.fail()
		}
	}
	switch o.(type) {
	case keyword, Ref:
		o = nil
	}
	if p.err != nil {
		o, f.err = nil, fmt.Errorf("read object %d: %w", number, p.err)
	}
	f.objects[number] = o
	return o
}

// Pages returns the dictionaries of the pages. It moves the attributes that a page inherits into its dictionary.
func (f *File) Pages() (pages []Dict) {
	for _, o := range f.listPages() {
		pages = append(pages, As[Dict](o))
	}
	return pages
}

// listPages is like Pages, but leaves the references to the pages unresolved.
func (f *File) listPages() (pages Array) {
	seen := map[Ref]bool{}
	isRepeated := func(o Object) bool {
		ref, isRef := o.(Ref)
		repeated := isRef && seen[ref]
		seen[ref] = true
		return repeated
	}
	var visit func(o Object, parent Dict, depth int)
	visit = func(o Object, parent Dict, depth int) {
		node := As[Dict](o)
		if node == nil || depth > maxNesting || isRepeated(o) || isRepeated(node["Kids"]) {
			return
		}
		for _, key := range []Name{"Resources", "MediaBox", "CropBox", "Rotate"} {
			if node[key] == nil && parent[key] != nil {
				node[key] = parent[key]
			}
		}
		if node["Kids"] == nil {
			pages = append(pages, o)
		}
		for _, kid := range As[Array](node["Kids"]) {
			visit(kid, node, depth+1)
		}
		if node["Kids"] != nil {
			delete(node, "Resources")
		}
	}
	visit(As[Dict](f.Trailer["Root"])["Pages"], nil, 0)
	return pages
}
