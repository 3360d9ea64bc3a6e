package scanner

import (
	"encoding/xml"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
)

// The paper sources.
const (
	sourceGlass  = "glass"
	sourceFeeder = "feeder"
	sourceDuplex = "both" // the feeder, both sides of each sheet
)

// The scan area that covers A4 and Letter, in eSCL units of 1/300 inch.
const defaultWidth, defaultHeight = 2550, 3508

// capabilities is a scanner's eSCL ScannerCapabilities document.
type capabilities struct {
	Model string `xml:"MakeAndModel"`
	Maker string `xml:"Manufacturer"`
	// Glass, Single and Double describe the flatbed, the one-sided feeder and the two-sided feeder. Each is nil if
	// the scanner lacks that source.
	Glass  *inputCaps `xml:"Platen>PlatenInputCaps"`
	Single *inputCaps `xml:"Adf>AdfSimplexInputCaps"`
	Double *inputCaps `xml:"Adf>AdfDuplexInputCaps"`
	server string     // the HTTP Server header
}

// inputCaps holds the capabilities of one paper source: size, colour modes, resolutions and formats.
type inputCaps struct {
	Width  lenientInt `xml:"MaxWidth"`
	Height lenientInt `xml:"MaxHeight"`
	Modes  []string   `xml:"SettingProfiles>SettingProfile>ColorModes>ColorMode"`
	// Steps lists the supported resolutions in dots per inch, if they are discrete values.
	Steps []lenientInt `xml:"SettingProfiles>SettingProfile>SupportedResolutions>DiscreteResolutions>DiscreteResolution>XResolution"`
	// Least and Most are the bounds of the supported resolutions, if they are a range.
	Least []lenientInt `xml:"SettingProfiles>SettingProfile>SupportedResolutions>ResolutionRange>XResolutionRange>Min"`
	Most  []lenientInt `xml:"SettingProfiles>SettingProfile>SupportedResolutions>ResolutionRange>XResolutionRange>Max"`
	// Extended lists the supported file formats.
	Extended []string `xml:"SettingProfiles>SettingProfile>DocumentFormats>DocumentFormatExt"`
}

// lenientInt is an integer parsed from any decimal notation. Invalid text and negative numbers yield 0.
type lenientInt int

// UnmarshalText implements encoding.TextUnmarshaler.
func (f *lenientInt) UnmarshalText(text []byte) error {
	n, err := strconv.ParseFloat(strings.TrimSpace(string(text)), 64)
	if err == nil && n > 0 && n < 1e6 {
		*f = lenientInt(math.Round(n))
	}
	return nil
}

// decodeXML decodes a scanner's XML response. It ignores the declared character set, because all relevant values
// are ASCII.
func decodeXML(r io.Reader, v any) error {
	d := xml.NewDecoder(io.LimitReader(r, 1<<20))
	d.CharsetReader = func(_ string, r io.Reader) (io.Reader, error) { return r, nil }
	return d.Decode(v)
}

// sourceCaps returns the capabilities of the named paper source, or nil if the scanner lacks that source.
func (c *capabilities) sourceCaps(source string) *inputCaps {
	return map[string]*inputCaps{sourceGlass: c.Glass, sourceFeeder: c.Single, sourceDuplex: c.Double}[source]
}

// sourceNames returns the names of the scanner's paper sources, the most commonly used first.
func (c *capabilities) sourceNames() (out []string) {
	for _, name := range []string{sourceFeeder, sourceDuplex, sourceGlass} {
		if c.sourceCaps(name) != nil {
			out = append(out, name)
		}
	}
	return out
}

// firstSource returns the capabilities of the scanner's first paper source (flatbed or feeder) for which matches
// returns true. If there is none, it returns empty capabilities. It serves as a fallback, because some scanners
// describe only one source in full.
func (c *capabilities) firstSource(matches func(*inputCaps) bool) *inputCaps {
	for _, name := range c.sourceNames() {
		if in := c.sourceCaps(name); matches(in) {
			return in
		}
	}
	return &inputCaps{}
}

// resolutions returns the selectable resolutions of a paper source, in dots per inch.
func (c *capabilities) resolutions(source string) (out []int) {
	offers := func(in *inputCaps) bool { return in != nil && len(in.Steps)+len(in.Least) > 0 }
	in := c.sourceCaps(source)
	if !offers(in) {
		in = c.firstSource(offers)
	}
	maxDPI := c.quirk().maxDPI
	for _, dpi := range []int{75, 100, 150, 200, 300, 400, 600} {
		ranged := len(in.Least) > 0 && len(in.Most) > 0 && int(in.Least[0]) <= dpi && dpi <= int(in.Most[0])
		if (maxDPI == 0 || dpi <= maxDPI) && (slices.Contains(in.Steps, lenientInt(dpi)) || ranged) {
			out = append(out, dpi)
		}
	}
	if len(out) == 0 {
		for _, step := range in.Steps {
			if step > 0 {
				out = append(out, int(step))
			}
		}
	}
	if len(out) == 0 {
		out = []int{300}
	}
	return out
}

// nearestResolution returns the resolution, in dots per inch, that the paper source supports and that is closest
// to wanted.
func (c *capabilities) nearestResolution(source string, wanted int) int {
	return slices.MinFunc(c.resolutions(source), func(a, b int) int { return absDiff(a, wanted) - absDiff(b, wanted) })
}

func absDiff(a, b int) int { return max(a-b, b-a) }

// colourMode returns the name of the eSCL colour mode for scanning from the given paper source. It chooses colour
// if colour is true, and greyscale otherwise. If the scanner does not support that choice, it returns the other
// mode.
func (c *capabilities) colourMode(source string, colour bool) string {
	offers := func(in *inputCaps) bool { return in != nil && len(in.Modes) > 0 }
	in := c.sourceCaps(source)
	if !offers(in) {
		in = c.firstSource(offers)
	}
	wanted, other := "Grayscale8", "RGB24"
	if colour {
		wanted, other = other, wanted
	}
	if offers(in) && !slices.Contains(in.Modes, wanted) {
		return other
	}
	return wanted
}

// supportsLargePaper reports whether the source takes paper larger than A4 and Letter.
func (in *inputCaps) supportsLargePaper() bool {
	return in.Width > defaultWidth+30 || in.Height > defaultHeight+30
}

// quirk lists the workarounds that a scanner model needs.
type quirk struct {
	localhost         bool // the Host header must be localhost when creating a job
	port              bool // the Host header must include even the default port
	slow              bool // reports an empty feeder if polled too soon
	notFoundWhileBusy bool // returns 404 or 410 while a page is not ready
	keepJob           bool // a finished job must not be deleted
	maxDPI            int  // real limit; the scanner advertises more
}

// quirks maps a prefix of the model name to its workarounds.
var quirks = map[string]quirk{
	"HP LaserJet MFP M630":           {localhost: true},
	"HP Color LaserJet FlowMFP M578": {localhost: true},
	"HP_Compact_Server":              {localhost: true}, // matched against the Server header
	"EPSON ":                         {port: true},
	"Brother ":                       {slow: true},
	"B205":                           {notFoundWhileBusy: true, keepJob: true},
	"B215":                           {notFoundWhileBusy: true, keepJob: true},
	"WorkCentre 3345":                {notFoundWhileBusy: true},
	"Canon iR2625/2630":              {maxDPI: 300},
}

// quirk returns the workarounds for this scanner's model.
func (c *capabilities) quirk() quirk {
	name := c.Model
	if strings.EqualFold(c.Maker, "EPSON") {
		name = "EPSON " + name
	}
	for model, q := range quirks {
		if len(name) >= len(model) && strings.EqualFold(name[:len(model)], model) || c.server == model {
			return q
		}
	}
	return quirk{}
}
