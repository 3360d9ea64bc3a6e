package rendition

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/export/rendition/pdfimage"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// A scanned PDF page is rebuilt from operators and dictionary entries that are known to conform to PDF/A-2b. Anything else
// that affects its appearance makes the page not archivable, so conformance is never claimed for unchecked content.

var errNotArchivable = errors.New("the page cannot be converted to PDF/A")

// maxSaveDepth is the limit of PDF/A for nested q operators, less the one around a page's body.
const maxSaveDepth = 27

var (
	// numericOperators have only numbers as operands.
	numericOperators = strings.Fields("cm w J j M d i m l c v y h re S s f F f* B B* b b* n W W* g G rg RG sc SC scn SCN")
	// ignoredOperators have no visible effect on a page without text and optional content.
	ignoredOperators = strings.Fields("BT ET Tc Tw Tz TL Tf Tr Ts Td TD Tm T* BMC BDC EMC MP DP BX EX ri")
	imageFilters     = []pdf.Name{"DCTDecode", "CCITTFaxDecode", "JBIG2Decode", "JPXDecode", "FlateDecode", "RunLengthDecode", "ASCII85Decode", "ASCIIHexDecode"}
)

// conformer rebuilds the content of a page. Its results are meaningless once err is set.
type conformer struct {
	budget  int // bytes of content that may still be parsed
	objects int // that were copied
	data    int // bytes of the streams that were copied
	err     error
}

// conformPage returns the content of a scanned page without its hidden text. Its errors wrap errNotArchivable.
func conformPage(page pdf.Dict, isAllTextHidden bool) (pageBody, error) {
	c := conformer{budget: maxContentBytes}
	c.require(len(pdf.List(page["Annots"])) == 0, "annotations")
	f := contentFilter{budget: maxContentBytes, removesHidden: true, removesAll: isAllTextHidden}
	contents, resources, err := f.filter(page["Contents"], page["Resources"], false, 0)
	if err != nil {
		return pageBody{}, errors.Join(errNotArchivable, err)
	}
	var body pageBody
	body.content, body.resources = c.rebuildContent(contents, resources, 0)
	return body, c.err
}

func (c *conformer) require(ok bool, obstacle string) bool {
	if !ok && c.err == nil {
		c.err = fmt.Errorf("%w: %s", errNotArchivable, obstacle)
	}
	return c.err == nil
}

// rebuildContent returns conforming content and its resources. depth counts the enclosing graphics states.
func (c *conformer) rebuildContent(contents pdf.Object, resources pdf.Dict, depth int) ([]byte, pdf.Dict) {
	operations, err := pdf.ParseContent(contents, &c.budget)
	c.require(err == nil, "unreadable content")
	var kept []pdf.Operation
	used, open := pdf.Dict{}, 0
	for _, op := range operations {
		switch {
		case !c.require(depth+open <= maxSaveDepth && (op.Operator != "BDC" || op.Name() != "OC"), "deep nesting or optional content"):
			return nil, used
		case slices.Contains(ignoredOperators, op.Operator), op.Operator == "Q" && open == 0:
			continue
		case op.Operator == "q":
			open, op.Operands = open+1, nil
		case op.Operator == "Q":
			open, op.Operands = open-1, nil
		case slices.Contains(numericOperators, op.Operator):
			op.Operands = pdf.As[pdf.Array](c.copyNumbers(op.Operands, 0))
		default:
			op.Operands = pdf.Array{c.addResource(op, resources, used, depth+open)}
		}
		kept = append(kept, op)
	}
	c.require(depth+open <= maxSaveDepth, "deep nesting")
	return append(pdf.FormatContent(kept), strings.Repeat("Q\n", open)...), used
}

// addResource adds the resource that op names to used, and returns its new name.
func (c *conformer) addResource(op pdf.Operation, resources, used pdf.Dict, depth int) pdf.Name {
	kind := map[string]pdf.Name{"Do": "XObject", "gs": "ExtGState", "cs": "ColorSpace", "CS": "ColorSpace"}[op.Operator]
	source := pdf.As[pdf.Dict](resources[kind])[op.Name()]
	var resource pdf.Object
	switch stream := pdf.As[*pdf.Stream](source); {
	case kind == "ColorSpace" && source == nil:
		resource = c.rebuildColourSpace(op.Name(), 0)
	case kind == "ColorSpace":
		resource = c.rebuildColourSpace(source, 0)
	case kind == "ExtGState":
		resource = c.rebuildState(pdf.As[pdf.Dict](source))
	case !c.require(kind == "XObject" && stream != nil, "operator "+op.Operator):
	case pdf.As[pdf.Name](stream.Dict["Subtype"]) == "Form":
		resource = c.rebuildForm(stream, depth+1)
	default:
		resource = c.rebuildImage(stream, false)
	}
	if name, ok := resource.(pdf.Name); ok { // a device colour space
		return name
	}
	if used[kind] == nil {
		used[kind] = pdf.Dict{}
	}
	entries := pdf.As[pdf.Dict](used[kind])
	name := pdf.Name(fmt.Sprint("R", len(entries)))
	entries[name] = resource
	return name
}

// copyNumbers copies a number, a Boolean or an array of these.
func (c *conformer) copyNumbers(o pdf.Object, depth int) pdf.Object {
	const maxObjects = 1 << 20
	c.objects++
	switch v := pdf.Resolve(o).(type) {
	case nil, bool:
		return v
	case pdf.Array:
		var items pdf.Array
		for i := 0; i < len(v) && c.require(depth < 2 && c.objects < maxObjects, "large arrays"); i++ {
			items = append(items, c.copyNumbers(v[i], depth+1))
		}
		return items
	}
	n, ok := pdf.Number(o)
	c.require(ok && math.Abs(n) <= math.MaxInt32, "an operand that is no number")
	return pdf.Resolve(o)
}

// copyEntries returns the numeric entries of source with the given keys, which are separated by spaces.
func (c *conformer) copyEntries(source pdf.Object, keys string) pdf.Dict {
	out := pdf.Dict{}
	for key := range strings.FieldsSeq(keys) {
		out[pdf.Name(key)] = c.copyNumbers(pdf.As[pdf.Dict](source)[pdf.Name(key)], 0)
	}
	return out
}

func (c *conformer) rebuildState(state pdf.Dict) pdf.Dict {
	for _, key := range []pdf.Name{"BM", "SMask", "TR", "TR2"} {
		isDefault := slices.Contains([]pdf.Name{"Normal", "Compatible", "None", "Identity", "Default"}, pdf.As[pdf.Name](state[key]))
		c.require(state[key] == nil || isDefault, "graphics state "+string(key))
	}
	return c.copyEntries(state, "LW LC LJ ML D CA ca AIS SA")
}

func (c *conformer) rebuildForm(form *pdf.Stream, depth int) *pdf.Stream {
	c.require(form.Dict["OC"] == nil && form.Dict["BBox"] != nil, "an optional or unbounded form")
	out := &pdf.Stream{Dict: c.copyEntries(form.Dict, "BBox Matrix")}
	if form.Dict["Group"] != nil {
		out.Dict["Group"] = withEntry(c.copyEntries(form.Dict["Group"], "I K"), "S", pdf.Name("Transparency"))
	}
	out.Dict["Type"], out.Dict["Subtype"] = pdf.Name("XObject"), pdf.Name("Form")
	out.Data, out.Dict["Resources"] = c.rebuildContent(form, pdf.As[pdf.Dict](form.Dict["Resources"]), depth)
	return out
}

func (c *conformer) rebuildImage(img *pdf.Stream, isMask bool) *pdf.Stream {
	out := c.copyStream(img, true)
	pdfimage.RemoveMetadata(out)
	maps.Copy(out.Dict, c.copyEntries(img.Dict, "Width Height BitsPerComponent ImageMask Decode Matte SMaskInData"))
	out.Dict["Type"], out.Dict["Subtype"] = pdf.Name("XObject"), pdf.Name("Image")
	c.require(pdf.As[pdf.Name](img.Dict["Subtype"]) == "Image" && img.Dict["OC"] == nil, "an optional image or another kind of object")
	isJPX, bits := slices.Contains(pdf.List(out.Dict["Filter"]), pdf.Object(pdf.Name("JPXDecode"))), pdf.As[int](out.Dict["BitsPerComponent"])
	c.require(!isJPX || pdfimage.IsAllowedJPEG2000(img.Data), "this kind of JPEG 2000")
	if pdf.As[bool](out.Dict["ImageMask"]) {
		out.Dict["BitsPerComponent"] = 1
		return out
	}
	c.require(slices.Contains([]int{1, 2, 4, 8, 16}, bits) || isJPX && bits == 0, "the image's depth")
	if !isJPX || img.Dict["ColorSpace"] != nil {
		out.Dict["ColorSpace"] = c.rebuildColourSpace(img.Dict["ColorSpace"], 0)
	}
	for _, key := range []pdf.Name{"Mask", "SMask"} {
		if mask := pdf.As[*pdf.Stream](img.Dict[key]); mask == nil {
			out.Dict[key] = c.copyNumbers(img.Dict[key], 0)
		} else if c.require(!isMask, "a mask with a mask") {
			out.Dict[key] = c.rebuildImage(mask, true)
		}
	}
	return out
}

// copyStream returns the data of a stream with its filters. Only an image may refer to a further stream.
func (c *conformer) copyStream(s *pdf.Stream, isImage bool) *pdf.Stream {
	const maxData, overhead = 1 << 29, 1 << 14 // content may paint an image again and again
	c.data += len(s.Data) + overhead
	c.require(s.Dict["F"] == nil && c.data < maxData, "an external stream, or too many images")
	var filters, parameters pdf.Array
	given := pdf.List(s.Dict["DecodeParms"])
	for i, o := range pdf.List(s.Dict["Filter"]) {
		if !c.require(slices.Contains(imageFilters, pdf.As[pdf.Name](o)) && i < len(imageFilters), "the compression of a stream") {
			break
		}
		var source pdf.Dict
		if i < len(given) {
			source = pdf.As[pdf.Dict](given[i])
		}
		p := c.copyEntries(source, "Predictor Colors BitsPerComponent Columns Rows K EndOfLine EncodedByteAlign EndOfBlock BlackIs1 ColorTransform")
		if globals := pdf.As[*pdf.Stream](source["JBIG2Globals"]); globals != nil && isImage {
			p["JBIG2Globals"] = c.copyStream(globals, false)
		}
		filters, parameters = append(filters, pdf.As[pdf.Name](o)), append(parameters, p)
	}
	out := &pdf.Stream{Dict: pdf.Dict{}, Data: s.Data}
	if len(filters) == 1 {
		out.Dict["Filter"], out.Dict["DecodeParms"] = filters[0], parameters[0]
	} else if len(filters) > 1 {
		out.Dict["Filter"], out.Dict["DecodeParms"] = filters, parameters
	}
	return out
}

func (c *conformer) rebuildColourSpace(space pdf.Object, depth int) pdf.Object {
	parts := append(slices.Clone(pdf.List(space)), nil, nil, nil, nil)
	var out pdf.Object
	switch family := pdf.As[pdf.Name](parts[0]); family {
	case "DeviceGray", "DeviceRGB", "DeviceCMYK":
		out = pdfimage.ProfileSpace(nil, map[pdf.Name]int{"DeviceGray": 1, "DeviceRGB": 3, "DeviceCMYK": 4}[family])
	case "CalGray", "CalRGB", "Lab":
		out = pdf.Array{family, c.copyEntries(parts[1], "WhitePoint BlackPoint Gamma Matrix Range")}
	case "ICCBased":
		if s := pdf.As[*pdf.Stream](parts[1]); s != nil {
			profile, _ := s.Decode(max(0, c.budget)) // an unreadable profile is replaced, like an invalid one
			c.budget -= len(profile)
			out = pdfimage.ProfileSpace(profile, pdf.As[int](s.Dict["N"]))
		}
	case "Indexed":
		if c.require(depth == 0, "nested palettes") {
			out = pdf.Array{family, c.rebuildColourSpace(parts[1], 1), c.copyNumbers(parts[2], 0), c.copyPalette(parts[3])}
		}
	}
	c.require(out != nil, "a colour space")
	return out
}

func (c *conformer) copyPalette(palette pdf.Object) pdf.Object {
	if s := pdf.As[*pdf.Stream](palette); s != nil {
		return c.copyStream(s, false)
	}
	text := pdf.As[pdf.Literal](palette)
	c.require(text != "" && len(text) < math.MaxInt16, "a palette")
	return text
}
