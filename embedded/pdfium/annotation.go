package pdfium

import (
	"context"
	"slices"
	"strings"
)

// Annotation is a comment, stamp or other markup that was added to a page.
type Annotation struct {
	Box Rect
	// Texts holds the comment and, for a stamp, its name and subject.
	Texts []string
}

// Annotation subtypes and flags, as PDFium numbers them.
const (
	annotLink   = 2
	annotStamp  = 13
	annotPopup  = 16
	annotHidden = 1 << 1

	maxAnnotations = 200 // of a page
)

// annotations returns the comments, stamps and other markup of the current page, without links, form fields and
// hidden annotations. g converts PDF coordinates to page coordinates.
func (d *Document) annotations(ctx context.Context, in *instance, g geometry) ([]Annotation, error) {
	n, err := in.quick("FPDFPage_GetAnnotCount", uint64(d.page))
	if err != nil {
		return nil, err
	}
	var all []Annotation
	for k := 0; k < min(int(int32(n)), maxFields) && len(all) < maxAnnotations; k++ {
		handle, err := in.quick("FPDFPage_GetAnnot", uint64(d.page), uint64(k))
		if err != nil {
			return nil, err
		}
		if uint32(handle) == 0 {
			continue
		}
		a, ok, err := in.annotation(ctx, handle, g)
		if err != nil {
			return nil, err
		}
		if ok {
			all = append(all, a)
		}
		if _, err := in.quick("FPDFPage_CloseAnnot", handle); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// annotation reads the position and texts of one PDF annotation, such as a comment or a stamp. handle is PDFium's
// handle for the annotation. g converts PDF coordinates to page coordinates. ok is false for links, pop-ups, form
// fields and hidden annotations.
func (in *instance) annotation(ctx context.Context, handle uint64, g geometry) (a Annotation, ok bool, err error) {
	kind, err := in.quick("FPDFAnnot_GetSubtype", handle)
	if err != nil || slices.Contains([]uint64{annotLink, annotPopup, annotWidget}, kind) {
		return a, false, err
	}
	if flags, err := in.quick("FPDFAnnot_GetFlags", handle); err != nil || flags&annotHidden != 0 {
		return a, false, err
	}
	keys := []string{"Contents"}
	if kind == annotStamp {
		keys = append(keys, "Name", "Subj")
	}
	for _, key := range keys {
		text, err := in.annotationText(ctx, handle, key)
		if err != nil {
			return a, false, err
		}
		if key == "Name" {
			text = strings.TrimPrefix(text, "SB") // Acrobat's standard business stamps: SBVoid
		}
		if text != "" {
			a.Texts = append(a.Texts, text)
		}
	}
	if _, err := in.quick("FPDFAnnot_GetRect", handle, in.out(0, 4)); err != nil {
		return a, false, err
	}
	a.Box = g.rect(in.float32At(0), in.float32At(3), in.float32At(2), in.float32At(1))
	return a, true, nil
}

// annotationText returns the string stored under key, such as "Contents", in the PDFium annotation handle.
func (in *instance) annotationText(ctx context.Context, handle uint64, key string) (string, error) {
	name, err := in.put(ctx, append([]byte(key), 0))
	if err != nil {
		return "", err
	}
	defer in.free(name)
	return in.utf16Text(ctx, maxName, func(buf, size uint64) (uint64, error) {
		return in.long(ctx, "FPDFAnnot_GetStringValue", handle, uint64(name), buf, size)
	})
}
