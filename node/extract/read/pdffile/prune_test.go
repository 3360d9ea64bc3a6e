package pdffile

import (
	"bytes"
	"maps"
	"testing"
)

func TestPrune(t *testing.T) {
	const foreignID = ID(1) // the first object of the file
	form := func(content string, resources Object) *Stream {
		return &Stream{Data: []byte(content), Dict: Dict{"Subtype": Name("Form"), "Resources": resources}}
	}
	paint := form("/Own Do", nil)
	for name, c := range map[string]struct {
		content         string
		page, resources Dict
	}{
		"form with other resources": {"/X Do", nil, Dict{"Pattern": Dict{"X": form("/Own Do", Dict{"Font": Dict{}})}}},
		"Type 3 font":               {"/T 1 Tf", nil, Dict{"Font": Dict{"T": Dict{"CharProcs": Dict{"a": form("/T /Own Do", nil)}}}}},
		"soft mask":                 {"/S gs", nil, Dict{"ExtGState": Dict{"S": Dict{"SMask": Dict{"G": paint}}}}},
		"annotation":                {"", Dict{"Annots": Array{Dict{"AP": Dict{"N": Dict{"On": paint}}}}}, nil},
		"stale parent":              {"/Own Do", Dict{"Annots": Array{Dict{"Parent": foreignID}}}, nil},
		"damaged content":           {"", Dict{"Contents": Array{paint, &Stream{Dict{"Filter": Name("FlateDecode")}, []byte("noise")}}}, nil},
	} {
		var file bytes.Buffer
		w := NewWriter(&file)
		image := func(pixels string) ID { return w.Add(&Stream{Dict{"Subtype": Name("Image")}, []byte(pixels)}) }
		resources := Dict{"XObject": Dict{"Foreign": image("foreign pixels"), "Own": image("own pixels")}}
		maps.Copy(resources, c.resources)
		page := Dict{"Type": Name("Page"), "Resources": resources, "Contents": &Stream{Data: []byte(c.content)}}
		maps.Copy(page, c.page)
		if err := w.Close(w.Add(Dict{"Pages": Dict{"Kids": Array{page}}}), nil); err != nil {
			t.Fatal(err)
		}
		pruned, err := Prune(t.Context(), asPDFium(file.Bytes()))
		if err != nil || !bytes.Contains(pruned, []byte("own pixels")) || bytes.Contains(pruned, []byte("foreign pixels")) {
			t.Errorf("%s: want the painted image and no other, got %q, %v", name, pruned, err)
		}
	}
}

// asPDFium ends the keyword stream as PDFium does, and moves no object.
func asPDFium(file []byte) []byte {
	return bytes.ReplaceAll(file, []byte("\nstream\n"), []byte("stream\r\n"))
}
