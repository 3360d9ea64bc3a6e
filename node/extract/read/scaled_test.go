package read

import (
	"image"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// pageWithBoxes returns a page with box in each list of doc.Page that can hold one on a scan.
func pageWithBoxes(width, height int, box doc.Box) doc.Page {
	page := doc.Page{Width: width, Height: height}
	for field, list := range reflect.ValueOf(&page).Elem().Fields() {
		if list.Kind() != reflect.Slice || field.Name == "Form" || field.Name == "Blocks" {
			continue
		}
		item := reflect.New(field.Type.Elem()).Elem()
		target := item
		if item.Kind() == reflect.Struct {
			target = item.FieldByName("Box")
		}
		if target.IsValid() && target.Type() == reflect.TypeOf(box) {
			target.Set(reflect.ValueOf(box))
			list.Set(reflect.Append(list, item))
		}
	}
	return page
}

func TestScaleScanMovesEveryBox(t *testing.T) {
	t.Parallel()
	for from, to := range map[doc.Box]doc.Box{{30, 60, 90, 120}: {10, 20, 30, 40}, {0, 599, 300, 600}: {0, 199, 100, 200}} {
		page := pageWithBoxes(300, 600, from)
		if got, want := scaleScan(page, image.Pt(100, 200)), pageWithBoxes(100, 200, to); len(got.Words) == 0 || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, want %+v", got, want)
		}
		if !reflect.DeepEqual(page, pageWithBoxes(300, 600, from)) {
			t.Errorf("the original has changed to %+v", page)
		}
	}
}
