package office

import (
	"cmp"
	"regexp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/raised"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// Equations are written on one line, as in 4 1/2, 10⁶ and (a+b)/2.

const omittedEquation = "a part of an equation"

var (
	simpleOperand = regexp.MustCompile(`^(?:[\d.,]*|\pL+|\([^()]*\))$`)
	wholeExponent = regexp.MustCompile(`^[-−]?\d+$`)
)

// groupOperand returns text in brackets, unless it is a single number or name.
func groupOperand(text string) string {
	if text = strings.TrimSpace(text); simpleOperand.MatchString(text) {
		return text
	}
	return "(" + text + ")"
}

func formatQuotient(numerator, denominator string) string {
	return " " + groupOperand(numerator) + "/" + groupOperand(denominator) + " "
}

// formatScripts returns base with its subscript and its superscript, which may be empty.
func formatScripts(base, below, above string) string {
	if below != "" {
		base += "_" + groupOperand(below)
	}
	if wholeExponent.MatchString(above) {
		return base + raised.Superscript(above)
	}
	if above != "" {
		base += "^" + groupOperand(above)
	}
	if unicode.IsDigit(lastRune(base)) {
		base += " "
	}
	return base
}

func formatRoot(degree, radicand string) string {
	return " " + formatScripts("", "", degree) + "√" + groupOperand(radicand) + " "
}

func formatEach(nodes []*markup.Node, format func(*markup.Node) string) (texts []string) {
	for _, n := range nodes {
		texts = append(texts, format(n))
	}
	return texts
}

// writeEquation appends a formatted equation, whose digits never join those around it.
func (t *styledText) writeEquation(text string, f textFormat) {
	t.separateDigits()
	t.writeFormatted(strings.Join(strings.Fields(text), " "), f)
	t.separateDigits()
}

// formatWordMath returns the text of an element of Office Math Markup Language.
func (d *Document) formatWordMath(n *markup.Node) string {
	if n == nil || isWordMetadata(n.Name) {
		return ""
	}
	join := func(path, separator string) string {
		return strings.Join(formatEach(n.All(path), d.formatWordMath), separator)
	}
	part := func(name string) string { return join(name, "") }
	property := func(name, standard string) string {
		if k := n.First(n.Name + "Pr/" + name); k != nil {
			return cleanMarker(k.Attr("val"))
		}
		return standard
	}
	switch n.Name {
	case "t":
		return n.Text
	case "sym":
		return wordSymbol(n)
	case "br", "tab":
		return " "
	case "f":
		if property("type", "") == "noBar" {
			return " " + join("num|den", "; ") + " "
		}
		return formatQuotient(part("num"), part("den"))
	case "sSup", "sSub", "sSubSup":
		return formatScripts(part("e"), part("sub"), part("sup"))
	case "sPre":
		return " " + formatScripts("", part("sub"), part("sup")) + part("e")
	case "limLow":
		return formatScripts(part("e"), part("lim"), "")
	case "limUpp":
		return formatScripts(part("e"), "", part("lim"))
	case "nary":
		return formatScripts(property("chr", "∫"), part("sub"), part("sup")) + " " + part("e")
	case "rad":
		return formatRoot(part("deg"), part("e"))
	case "d":
		return property("begChr", "(") + join("e", property("sepChr", "|")) + property("endChr", ")")
	case "acc":
		return groupOperand(part("e")) + property("chr", "\u0302")
	case "bar":
		return groupOperand(part("e")) + "\u0305"
	case "m", "eqArr", "oMathPara":
		return " " + join("mr|e|oMath", "; ") + " "
	case "mr":
		return join("e", ", ")
	case "func":
		return join("fName|e", " ")
	case "oMath", "r", "e", "num", "den", "sub", "sup", "deg", "lim", "fName", "box", "borderBox", "groupChr", "ins":
		return part("*")
	}
	if len(n.Kids) > 0 {
		d.omit(omittedEquation)
	}
	return " "
}

// formatMathML returns the text of a MathML element.
func (d *Document) formatMathML(n *markup.Node) string {
	if strings.HasPrefix(n.Name, "annotation") || n.Name == "mphantom" {
		return " "
	}
	all := formatEach(n.Kids, d.formatMathML)
	var parts [3]string
	copy(parts[:], all)
	switch n.Name {
	case "mfrac":
		return formatQuotient(parts[0], parts[1])
	case "msup", "mover":
		return formatScripts(parts[0], "", parts[1])
	case "msub", "munder", "msubsup", "munderover":
		return formatScripts(parts[0], parts[1], parts[2])
	case "msqrt":
		return formatRoot("", strings.Join(all, ""))
	case "mroot":
		return formatRoot(parts[1], parts[0])
	case "mfenced":
		return cmp.Or(n.Attr("open"), "(") + strings.Join(all, ", ") + cmp.Or(n.Attr("close"), ")")
	case "mtable":
		return " " + strings.Join(all, "; ") + " "
	case "mtr":
		return strings.Join(all, ", ")
	case "math", "semantics", "mrow", "mstyle", "mpadded", "mtd", "mi", "mn", "mo", "mtext", "ms":
		return n.Value() + strings.Join(all, "")
	case "mspace":
	default:
		d.omit(omittedEquation)
	}
	return " "
}
