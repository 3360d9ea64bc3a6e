package flow

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/markup"
)

// Widths of columns, in digits.
const (
	usualWidth  = 8.43 // of one of which the sheet says nothing
	hiddenWidth = 0.1
	widest      = 80
)

// xlsx reads the sheets that are shown.
func xlsx(p *pack) (out []Block, err error) {
	b, err := openWorkbook(p, strings.TrimSpace)
	if err != nil {
		return nil, err
	}
	for _, s := range b.Sheets {
		var lines []Line
		rest, err := b.Lines(s, func(l Line) error {
			lines = append(lines, l)
			return nil
		})
		if err != nil {
			return nil, err
		}
		if t := b.table(lines, rest.All("worksheet/cols/col")); !Empty([]Block{t}) {
			out = append(out, t)
		}
	}
	return out, nil
}

// table makes one table of the lines of a sheet.
func (b *Workbook) table(lines []Line, cols []*markup.Node) (t Block) {
	widths, hidden := columnWidths(cols)
	last := 0
	for _, l := range lines {
		if l.Hidden {
			continue
		}
		var row Row
		for _, v := range l.Values {
			if v.Column >= maxColumns && v.Text != "" && !hidden[min(v.Column, lastColumn)] {
				return overLimit(errColumns)
			}
			if v.Column >= maxColumns || v.Column < len(row) {
				continue
			}
			row = append(row, make(Row, v.Column+1-len(row))...)
			if v.Text != "" && !hidden[v.Column] {
				row[v.Column].Blocks, last = []Block{b.shown(v)}, max(last, v.Column+1)
			}
		}
		if !emptyRow(row) {
			t.Rows = append(t.Rows, spread(row))
		}
		if len(t.Rows) > maxRows {
			return overLimit(errRows)
		}
	}
	if len(cols) > 0 {
		t.Widths = widths[:last]
	}
	return t
}

func (b *Workbook) shown(v Value) Block {
	if v.IsNumber {
		return Block{Text: b.format(v.Number, v.Format), Align: Right}
	}
	return Block{Text: v.Text}
}

// spread lets a text reach over the empty cells at its right, as a sheet shows it.
func spread(row Row) Row {
	var out Row
	for i := 0; i < len(row); i++ {
		c := row[i]
		c.Span = 1
		if len(c.Blocks) > 0 && c.Blocks[0].Align == Left {
			for i+1 < len(row) && len(row[i+1].Blocks) == 0 {
				c.Span++
				i++
			}
			if i == len(row)-1 {
				c.Span += maxColumns - len(row)
			}
		}
		out = append(out, c)
	}
	return out
}

func columnWidths(cols []*markup.Node) (widths []float64, hidden []bool) {
	widths, hidden = slices.Repeat([]float64{usualWidth}, maxColumns), make([]bool, lastColumn+1)
	next := 1 // ranges of columns are in ascending order
	for _, c := range cols {
		wide, err := strconv.ParseFloat(c.Attr("width"), 64)
		if err != nil || on(c.Attr("hidden")) {
			wide = hiddenWidth
		}
		for i := max(c.Int("min"), 1); i <= min(c.Int("max"), maxColumns); i++ {
			widths[i-1], hidden[i-1] = min(wide, widest), on(c.Attr("hidden"))
		}
		for next = max(next, c.Int("min")); next <= min(c.Int("max"), lastColumn); next++ {
			hidden[next-1] = on(c.Attr("hidden"))
		}
	}
	return widths, hidden
}

// quoted is what a format shows as it stands, or says of colours and blanks.
var quoted = regexp.MustCompile(`"([^"]*)"|\\(.)|\[\$([^\]-]*)[^\]]*\]|\[[^\]]*\]|_.|\*.`)

// format writes a number as its format asks, but with a point before the decimals and
// nothing between thousands, and dates with the year first: so that nobody has to guess.
func (b *Workbook) format(x float64, code string) string {
	code, _, _ = strings.Cut(code, ";")
	signs := ""
	for _, m := range quoted.FindAllStringSubmatch(code, -1) {
		signs += m[1] + m[2] + m[3]
	}
	plain := strings.ToLower(quoted.ReplaceAllString(code, ""))
	for _, s := range []string{"€", "$", "£", "¥"} {
		if strings.Contains(plain, s) {
			signs += s
		}
	}
	if plain != "general" && strings.ContainsAny(plain, "ymdhs") {
		return b.date(x, plain)
	}
	percent := strings.Contains(plain, "%")
	if percent {
		x *= 100
	}
	out := strconv.FormatFloat(x, 'f', -1, 64)
	if _, behind, _ := strings.Cut(plain, "."); strings.ContainsAny(plain, "0#") || strings.HasPrefix(behind, "?") {
		out = strconv.FormatFloat(x, 'f', min(len(behind)-len(strings.TrimLeft(behind, "0#?")), 10), 64)
	} else if len(out) > 12 { // what computing leaves behind
		out = strconv.FormatFloat(math.Round(x*1e6)/1e6, 'f', -1, 64)
	}
	if percent {
		return out + " %"
	}
	return strings.TrimSpace(out + " " + strings.TrimSpace(signs))
}

func (b *Workbook) date(x float64, code string) string {
	if x < 0 || x > 3e6 {
		return strconv.FormatFloat(x, 'f', -1, 64)
	}
	at := b.since.Add(time.Duration(math.Round(x*86400)) * time.Second)
	switch {
	case !strings.ContainsAny(code, "yd"):
		return at.Format("15:04")
	case strings.Contains(code, "h"):
		return at.Format("2006-01-02 15:04")
	}
	return at.Format("2006-01-02")
}
