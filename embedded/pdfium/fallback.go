package pdfium

import (
	"context"
	"encoding/binary"
	"fmt"
	"image"
	"slices"
	"strings"
	"unicode"
)

// PDFium replaces a font that is not embedded with a built-in font that has only the characters of Windows-1252, and
// leaves all others blank. It prefers an installed font of the same name, but finds none in its sandbox. For a page
// that needs more characters, Recto therefore installs the fallback fonts under the names of the page's fonts.
//
// Other fonts have other character boxes, so only images for people are rendered this way. Text extraction and its
// checks always see the built-in fonts and the placeholder font.

// maxFallbackNames limits how many fonts of a page get a fallback font under their own name.
const maxFallbackNames = 16

// minTextWidth is the width in points below which PDFium ignores a text object.
const minTextWidth = 0.01

// standardFamilies are the names under which PDFium looks for Helvetica, Times and Courier, and for their aliases.
var standardFamilies = []string{"Arial", "Times New Roman", "Courier New"}

// RenderForDisplay is like Render, but draws characters that PDFium's built-in fonts lack with the fallback fonts.
func (d *Document) RenderForDisplay(ctx context.Context, i, width, height int, gray bool) (image.Image, error) {
	var folders []string
	err := d.do(ctx, func(in *instance) (err error) {
		if err = d.open(ctx, in, i); err == nil {
			folders, err = d.displayFonts(ctx, in)
		}
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("render page %d: %w", i+1, err)
	}
	if len(folders) == 0 {
		return d.Render(ctx, i, width, height, gray)
	}
	// If no instance is free, the engine takes that of d, which is idle.
	withFonts := &Document{e: d.e, src: d.src, index: -1, pages: d.pages, form: d.form, fontFolders: folders}
	defer func() { _ = withFonts.Close() }() // never fails
	return withFonts.Render(ctx, i, width, height, gray)
}

// needsFallback reports whether c is missing from PDFium's built-in fonts, and of a kind that the fallback fonts have.
func needsFallback(c rune) bool {
	return c > 0xff && !strings.ContainsRune("€ƒŠšŒœŽžŸ", c) &&
		(c == '№' || unicode.In(c, unicode.Latin, unicode.Greek, unicode.Cyrillic, unicode.Sc))
}

// displayFonts returns the folders of fontFS with which the current page is displayed, or nil if it needs no other fonts.
func (d *Document) displayFonts(ctx context.Context, in *instance) ([]string, error) {
	substituted := map[uint32]string{} // by font; the name is empty if the font is embedded
	var names []string
	add := func(font uint64) {
		if name := substituted[uint32(font)]; name != "" && len(names) < maxFallbackNames && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	anySubstituted := false
	s := &survey{d: d, in: in, visit: func(obj, kind uint64, _ matrix) error {
		if kind != objText {
			return nil
		}
		font, err := in.quick("FPDFTextObj_GetFont", obj)
		if _, known := substituted[uint32(font)]; err == nil && !known {
			substituted[uint32(font)], err = in.substitutedFontName(font)
		}
		if err != nil || substituted[uint32(font)] == "" {
			return err
		}
		anySubstituted = true
		// PDFium leaves an object out of the page's text if all its characters are blank.
		_, err = in.quick("FPDFPageObj_GetBounds", obj, in.out(0, 4), in.out(1, 4), in.out(2, 4), in.out(3, 4))
		if in.float32At(2)-in.float32At(0) < minTextWidth {
			add(font)
		}
		return err
	}}
	if err := s.page(); err != nil || !anySubstituted {
		return nil, err
	}
	cjkNames, variant, err := d.visitFallbackChars(ctx, in, add)
	names = slices.DeleteFunc(names, func(name string) bool { return slices.Contains(cjkNames, name) })
	folders := []string{placeholderFolder}
	if len(cjkNames) > 0 && HasCJKFont() {
		folders[0] = systemFontFolder + string(variant)
	} else if len(names) == 0 {
		return nil, err
	}
	for _, name := range slices.Concat(standardFamilies, names) {
		folders = append(folders, fontFolder(name))
	}
	return folders, err
}

// visitFallbackChars calls visit with the font of each character of the current page for which needsFallback is true.
// It returns the results of substitutedCJKFonts and cjkVariant for the page.
func (d *Document) visitFallbackChars(ctx context.Context, in *instance, visit func(font uint64)) (cjkNames []string, variant rune, err error) {
	text, err := in.long(ctx, "FPDFText_LoadPage", uint64(d.page))
	if err != nil || uint32(text) == 0 {
		return nil, 0, err
	}
	n, err := in.quick("FPDFText_CountChars", text)
	if err != nil {
		return nil, 0, err
	}
	r := &textReader{in: in, page: text}
	chars, err := r.chars(ctx, min(max(int(int32(n)), 0), maxChars))
	if err != nil {
		return nil, 0, err
	}
	for i, c := range chars {
		if !needsFallback(c) {
			continue
		}
		font, err := in.fontAt(text, i)
		if err != nil {
			return nil, 0, err
		}
		visit(font)
	}
	if cjkNames, err = r.substitutedCJKFonts(chars); err == nil {
		_, err = in.long(ctx, "FPDFText_ClosePage", text)
	}
	return cjkNames, cjkVariant(chars), err
}

// fontAt returns the font of character i of a text page, or 0 if PDFium generated the character.
func (in *instance) fontAt(text uint64, i int) (uint64, error) {
	obj, err := in.quick("FPDFText_GetTextObject", text, uint64(i))
	if err != nil || uint32(obj) == 0 {
		return 0, err
	}
	return in.quick("FPDFTextObj_GetFont", obj)
}

// substitutedFontName returns the name of a font without spaces, as PDFium looks for it, or "" if the font is embedded.
func (in *instance) substitutedFontName(font uint64) (string, error) {
	const size = 128 // of the scratch buffer; the name of a font has at most 127 bytes
	embedded, err := in.quick("FPDFFont_GetIsEmbedded", font)
	if err != nil || int32(embedded) != 0 {
		return "", err
	}
	n, err := in.quick("FPDFFont_GetBaseFontName", font, in.out(0, 1), size)
	if length := int(uint32(n)); err != nil || length < 2 || length > size {
		return standardFamilies[0], err
	}
	name, err := in.take(in.scratch, int(uint32(n))-1)
	return strings.ReplaceAll(string(name), " ", ""), err
}

// installFallbackFonts restarts PDFium with the fonts in the given folders of fontFS. It must precede the
// loading of a document. The fonts last until the instance's memory is reset for the next document.
func (in *instance) installFallbackFonts(ctx context.Context, paths []string) error {
	var folders []byte // a list of pointers that ends with null
	for _, path := range paths {
		p, err := in.put(ctx, append([]byte("/"+path), 0))
		if err != nil {
			return err
		}
		folders = binary.LittleEndian.AppendUint32(folders, p)
	}
	list, err := in.put(ctx, binary.LittleEndian.AppendUint32(folders, 0))
	if err != nil {
		return err
	}
	config := make([]byte, 64) // FPDF_LIBRARY_CONFIG
	binary.LittleEndian.PutUint32(config, 2)
	binary.LittleEndian.PutUint32(config[4:], list)
	p, err := in.put(ctx, config)
	if err != nil {
		return err
	}
	if _, err := in.long(ctx, "FPDF_DestroyLibrary"); err != nil {
		return err
	}
	_, err = in.long(ctx, "FPDF_InitLibraryWithConfig", uint64(p))
	return err
}
