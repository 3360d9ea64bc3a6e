package pdfium

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"hash"
	"image"
	"strings"
)

// errNoDigest means that only rendering can tell what a view shows.
var errNoDigest = errors.New("the view has no digest")

// maxDigestCalls limits the calls for one digest. Rendering a more detailed drawing is faster than describing it.
const maxDigestCalls = 3000

// DigestView returns a digest of what RenderView would paint, without decoding any image. Views with equal digests have
// equal pixels, also in different files. The digest is nil if it cannot be guaranteed to cover all that is painted, and
// for a view without images.
func (d *Document) DigestView(ctx context.Context, i int, v View) (digest []byte, err error) {
	if err = v.validate(); err == nil {
		err = d.indexStreams(ctx)
	}
	if err == nil {
		err = d.do(ctx, func(in *instance) (err error) {
			if d.streams == nil {
				return errNoDigest
			}
			if err := d.open(ctx, in, i); err != nil {
				return err
			}
			digest, err = d.digestView(ctx, in, v)
			return err
		})
	}
	if err != nil && !errors.Is(err, errNoDigest) {
		return nil, fmt.Errorf("digest page %d: %w", i+1, err)
	}
	return digest, nil
}

func (d *Document) digestView(ctx context.Context, in *instance, v View) ([]byte, error) {
	if err := d.checkAnnotations(ctx, in); err != nil {
		return nil, err
	}
	l, err := d.listObjects(in)
	if err != nil {
		return nil, err
	}
	h, hasText, err := d.digestObjects(ctx, l, len(l.objects), v)
	if err != nil {
		return nil, err
	}
	if hasText { // font programs differ from file to file, so the glyphs are compared by their pixels
		v.Layer = Text
		mask, err := d.paintLayer(ctx, in, v)
		if err != nil {
			return nil, err
		}
		h.Write(mask.(*image.Alpha).Pix)
	}
	return h.Sum(nil), nil
}

// checkAnnotations returns errNoDigest if an annotation of the current page may paint something. Links and invisible
// signatures usually do not.
func (d *Document) checkAnnotations(ctx context.Context, in *instance) error {
	n, err := in.quick("FPDFPage_GetAnnotCount", uint64(d.page))
	if err != nil {
		return err
	}
	if int32(n) > maxAnnotations {
		return errNoDigest
	}
	for k := range int(int32(n)) {
		handle, err := in.quick("FPDFPage_GetAnnot", uint64(d.page), uint64(k))
		if err != nil {
			return err
		}
		if uint32(handle) == 0 {
			continue
		}
		blank, err := in.isBlankAnnotation(ctx, handle)
		if err != nil {
			return err
		}
		if _, err := in.quick("FPDFPage_CloseAnnot", handle); err != nil {
			return err
		}
		if !blank {
			return errNoDigest
		}
	}
	return nil
}

// isBlankAnnotation reports whether an annotation is a link or has no area, and has no appearance either.
func (in *instance) isBlankAnnotation(ctx context.Context, handle uint64) (bool, error) {
	const normalAppearance, maxBlankSize = 0, 64
	kind, err := in.quick("FPDFAnnot_GetSubtype", handle)
	if err != nil {
		return false, err
	}
	if _, err := in.quick("FPDFAnnot_GetRect", handle, in.out(0, 4)); err != nil {
		return false, err
	}
	if hasArea := in.float32At(0) != in.float32At(2) || in.float32At(1) != in.float32At(3); kind != annotLink && (kind != annotWidget || hasArea) {
		return false, nil
	}
	var size uint64
	content, err := in.utf16Text(ctx, maxBlankSize, func(buf, n uint64) (_ uint64, err error) {
		size, err = in.long(ctx, "FPDFAnnot_GetAP", handle, normalAppearance, buf, n)
		return size, err
	})
	content = strings.TrimSpace(content)
	return uint32(size) <= maxBlankSize && (content == "" || content == "% DSBlank"), err
}

// digestObjects hashes v and those of the first n objects of l that v shows. The hash lacks the glyphs of text objects;
// hasText reports whether there are any.
func (d *Document) digestObjects(ctx context.Context, l *objectList, n int, v View) (h hash.Hash, hasText bool, err error) {
	var shown []pageObject
	hasImage := false
	for i, o := range l.objects[:n] {
		if v.Layer.contains(o.kind) && l.pixels(i, v).Overlaps(v.Region) {
			shown, hasText, hasImage = append(shown, o), hasText || o.kind == objText, hasImage || o.kind == objImage
		}
	}
	if l.opaque || !hasImage {
		return nil, false, errNoDigest
	}
	w := &objectHasher{in: l.in, streams: d.streams, h: sha256.New()}
	w.h.Write(fmt.Appendln(nil, "view", v, l.g))
	for _, o := range shown {
		for _, group := range o.groups {
			w.hashState(group, objForm)
		}
		w.hashState(o.handle, o.kind)
		switch o.kind {
		case objText:
			w.hashResults("FPDFPageObj_GetBounds", o.handle, 4)
		case objPath:
			w.hashPath(o.handle)
		case objImage:
			w.hashImage(ctx, o.handle)
		default:
			w.fail(errNoDigest)
		}
	}
	return w.h, hasText, w.err
}

// objectHasher hashes the properties of page objects. After an error its methods do nothing.
type objectHasher struct {
	in      *instance
	streams *streamIndex
	h       hash.Hash
	calls   int
	err     error
}

func (w *objectHasher) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

// call returns the result of a function of PDFium, or 0 after an error.
func (w *objectHasher) call(name string, args ...uint64) uint64 {
	if w.calls++; w.calls > maxDigestCalls {
		w.fail(errNoDigest)
	}
	if w.err != nil {
		return 0
	}
	result, err := w.in.quick(name, args...)
	w.fail(err)
	return uint64(uint32(result))
}

// hashCall is like call, and also hashes the result.
func (w *objectHasher) hashCall(name string, args ...uint64) int {
	result := int(int32(w.call(name, args...)))
	w.h.Write(fmt.Appendln(nil, result))
	return result
}

// hashResults hashes the n results of four bytes that a function returns through n pointers.
func (w *objectHasher) hashResults(name string, handle uint64, n uint32) {
	args := []uint64{handle}
	for i := range n {
		args = append(args, w.in.out(i, 4))
	}
	w.hashScratch(w.hashCall(name, args...) != 0, n)
}

// hashScratch hashes the first n fields of four bytes in the scratch buffer, if they are valid.
func (w *objectHasher) hashScratch(valid bool, n uint32) {
	if fields, ok := w.in.mem.Read(w.in.scratch, 4*n); ok && valid {
		w.h.Write(fields)
	}
}

// hashState hashes what all kinds of objects have: placement, colours and clipping paths.
func (w *objectHasher) hashState(obj, kind uint64) {
	w.h.Write(fmt.Appendln(nil, "object", kind))
	if w.call("FPDFPageObj_HasTransparency", obj) != 0 { // the API does not return soft masks and groups
		w.fail(errNoDigest)
	}
	w.hashScratch(w.hashCall("FPDFPageObj_GetMatrix", obj, w.in.out(0, 4)) != 0, 6)
	w.hashResults("FPDFPageObj_GetFillColor", obj, 4)
	w.hashResults("FPDFPageObj_GetStrokeColor", obj, 4)
	clip := w.call("FPDFPageObj_GetClipPath", obj)
	for i := range w.hashCall("FPDFClipPath_CountPaths", clip) {
		w.hashSegments("FPDFClipPath_CountPathSegments", "FPDFClipPath_GetPathSegment", clip, uint64(i))
	}
}

func (w *objectHasher) hashPath(obj uint64) {
	if w.call("FPDFPageObj_GetDashCount", obj) != 0 {
		w.fail(errNoDigest)
	}
	w.hashResults("FPDFPath_GetDrawMode", obj, 2)
	w.hashResults("FPDFPageObj_GetStrokeWidth", obj, 1)
	w.hashCall("FPDFPageObj_GetLineCap", obj)
	w.hashCall("FPDFPageObj_GetLineJoin", obj)
	w.hashSegments("FPDFPath_CountSegments", "FPDFPath_GetPathSegment", obj)
}

// hashSegments hashes the segments of a path. The functions count and get take the arguments path.
func (w *objectHasher) hashSegments(count, get string, path ...uint64) {
	for i, n := 0, w.hashCall(count, path...); i < n && w.err == nil; i++ {
		segment := w.call(get, append(path, uint64(i))...)
		w.hashCall("FPDFPathSegment_GetType", segment)
		w.hashCall("FPDFPathSegment_GetClose", segment)
		w.hashResults("FPDFPathSegment_GetPoint", segment, 2)
	}
}

func (w *objectHasher) hashImage(ctx context.Context, obj uint64) {
	w.hashResults("FPDFImageObj_GetImagePixelSize", obj, 2)
	if w.hashCall("FPDFImageObj_GetImageFilterCount", obj) == 0 { // compressed in the file's copy, and so not found there
		w.fail(errNoDigest)
	}
	if w.err != nil {
		return
	}
	digest, err := w.digestImage(ctx, obj)
	w.fail(err)
	w.h.Write(digest)
}

// digestImage returns the digest of an image's stream with its masks, palette and decode parameters.
func (w *objectHasher) digestImage(ctx context.Context, obj uint64) ([]byte, error) {
	size := w.call("FPDFImageObj_GetImageDataRaw", obj, 0, 0)
	buf, err := w.in.alloc(ctx, max(size, 1))
	if err != nil {
		return nil, err
	}
	defer w.in.free(buf)
	if w.call("FPDFImageObj_GetImageDataRaw", obj, uint64(buf), size) != size || size == 0 {
		return nil, errNoDigest
	}
	data, ok := w.in.mem.Read(buf, uint32(size))
	if !ok {
		return nil, ErrTrapped
	}
	if digest := w.streams.digestStream(data); digest != nil {
		return digest, nil
	}
	return nil, errNoDigest
}
