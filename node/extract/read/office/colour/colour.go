// Package colour parses the colours of Office and HTML files, and decides whether text stands out from its background.
package colour

import (
	"strconv"
	"strings"

	"golang.org/x/image/colornames"
)

// Colour is an opaque colour, Transparent or Unknown. The zero Colour means that none is set.
type Colour uint32

// Colours with a special meaning.
const (
	// Unknown is an automatic colour, an image, a pattern or a notation that Parse does not support.
	Unknown     Colour = 1
	Transparent Colour = 2
	White              = opaque | 0xffffff

	opaque Colour = 1 << 24
)

func rgb(r, g, b uint8) Colour { return opaque | Colour(r)<<16 | Colour(g)<<8 | Colour(b) }

// Parse parses a CSS colour, or hexadecimal digits without a number sign. It returns 0 for an empty text.
func Parse(text string) Colour {
	text = strings.ToLower(strings.TrimSpace(text))
	if c, ok := colornames.Map[text]; ok {
		return rgb(c.R, c.G, c.B)
	}
	switch name, arguments, isFunction := strings.Cut(text, "("); {
	case text == "":
		return 0
	case text == "transparent":
		return Transparent
	case isFunction:
		return parseFunction(name, strings.FieldsFunc(arguments, func(r rune) bool { return strings.ContainsRune(", /)", r) }))
	}
	return parseHex(strings.TrimPrefix(text, "#"))
}

// ParseBackground is like Parse, but returns 0 for a background that lets the one behind it show.
func ParseBackground(text string) Colour {
	if c := Parse(text); c != Transparent && text != "none" && text != "auto" {
		return c
	}
	return 0
}

func parseHex(digits string) Colour {
	if len(digits) <= len("rgba") {
		var long []rune
		for _, d := range digits {
			long = append(long, d, d)
		}
		digits = string(long)
	}
	if len(digits) == len("rrggbb") {
		digits += "ff"
	}
	n, err := strconv.ParseUint(digits, 16, 32)
	if err != nil || len(digits) != len("rrggbbaa") {
		return Unknown
	}
	return (opaque | Colour(n>>8)).withOpacity(float64(n&0xff) / 0xff)
}

// parseFunction parses the arguments of rgb(), and those of hsl() for a shade of grey.
func parseFunction(name string, arguments []string) Colour {
	shares := [4]float64{3: 1}
	if len(arguments) < 3 || len(arguments) > len(shares) {
		return Unknown
	}
	for i, argument := range arguments {
		number, isPercent := strings.CutSuffix(argument, "%")
		x, err := strconv.ParseFloat(number, 64)
		switch {
		case err != nil:
			return Unknown
		case isPercent:
			x /= 100
		case i < 3:
			x /= 0xff
		}
		shares[i] = min(max(x, 0), 1)
	}
	c, level := Unknown, func(i int) uint8 { return uint8(shares[i]*0xff + 0.5) }
	switch name = strings.TrimSuffix(name, "a"); {
	case name == "rgb":
		c = rgb(level(0), level(1), level(2))
	case name == "hsl" && (shares[1] == 0 || shares[2] == 1):
		c = rgb(level(2), level(2), level(2))
	}
	return c.withOpacity(shares[3])
}

// MinOpacity is the opacity below which nothing can be seen.
const MinOpacity = 0.05

func (c Colour) withOpacity(opacity float64) Colour {
	switch {
	case opacity < MinOpacity:
		return Transparent
	case opacity < 1:
		return Unknown
	}
	return c
}

// resembles reports whether c and other are known, and too similar to be told apart.
func (c Colour) resembles(other Colour) bool {
	const maxDifference = 12
	for shift := 0; shift < 24; shift += 8 {
		if a, b := uint8(c>>shift), uint8(other>>shift); max(a, b)-min(a, b) > maxDifference {
			return false
		}
	}
	return c&other&opaque != 0
}

// Visibility is whether text can be seen.
type Visibility int

// The visibilities.
const (
	Visible Visibility = iota
	// Doubtful text is white or transparent, on an unknown background.
	Doubtful
	Invisible
)

// On returns the visibility of text of colour c on a background, which is white if it is not set.
func (c Colour) On(background Colour) Visibility {
	isBlank := c == Transparent || c.resembles(White)
	switch {
	case isBlank && background == Unknown:
		return Doubtful
	case isBlank && background == 0, c == Transparent, c.resembles(background):
		return Invisible
	}
	return Visible
}
