package markup_test

import (
	"encoding/xml"
	"errors"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/markup"
)

func decoder(s string) *xml.Decoder { return xml.NewDecoder(strings.NewReader(s)) }

var limits = markup.Limits{Elements: 6, Depth: 3, Text: 20}

func TestPathsAndTexts(t *testing.T) {
	t.Parallel()
	file, err := markup.Read(decoder(`<x:a><b n=" 7 "/><c>one <![CDATA[two]]><d/> three</c><b> 4 </b></x:a>`), limits)
	if err != nil {
		t.Fatal(err)
	}
	if c := file.First("a/c"); c.Text != "one two" || c.First("*").Tail != " three" {
		t.Errorf("texts %q and %q", c.Text, c.First("*").Tail)
	}
	if len(file.All("a/b|c", "a/c/d")) != 4 || file.Str("a/b") != "4" || file.First("a/b").Int("n") != 7 || file.First("b").First("c").Attr("n") != "" {
		t.Errorf("paths lead astray in %+v", file.Kids[0])
	}
}

func TestLimits(t *testing.T) {
	t.Parallel()
	for _, s := range []string{"<a><b/><b/><b/><b/><b/><b/></a>", "<a><a><a><a/></a></a></a>", "<a>" + strings.Repeat("x", 21) + "</a>"} {
		if _, err := markup.Read(decoder(s), limits); !errors.Is(err, markup.ErrLimits) {
			t.Errorf("%s: %v", s, err)
		}
	}
}

func TestStreamKeepsNoRows(t *testing.T) {
	t.Parallel()
	said := ""
	rest, err := markup.Stream(decoder("<a><head/><row><c>1</c></row><row><c>2</c></row></a>"), limits, "row", func(row *markup.Node) error {
		said += row.Str("c")
		return nil
	})
	if err != nil || said != "12" || len(rest.All("a/*")) != 1 {
		t.Errorf("rows %q, rest %v, %v", said, rest.All("a/*"), err)
	}
}
