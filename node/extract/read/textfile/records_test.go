package textfile_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/read/textfile"
)

func TestRecords(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"a;b\r\n\r\n\"c\nd\";\"e;\"\"\"\rf;g":         "1:a|b 3:c\nd|e;\" 5:f|g",
		"a;b\vc\n":                                    "1:a|b\vc",
		"SEP=|\na,b|c\n":                              "2:a,b|c",
		"a\tb\tc\nd\t\"\te\nf\t\"\tg\n":               "1:a|b|c 2:d|\"|e 3:f|\"|g",
		"a\tb\tc\n\"\t\"\td\ne\tf\t\"\ng\th\t\"":      "1:a|b|c 2:\"|\"|d 3:e|f|\" 4:g|h|\"",
		"a,b\n\",c\n\",d\n":                           "1:a|b 2:\"|c 3:\"|d",
		"a\tb\n\"c\td\ne 5\"\tf\n":                    "1:a|b 2:\"c|d 3:e 5\"|f",
		"a,b\n=\"007\",\"=\"\"08\"\"\"\n=\"1,2\",=A1": "1:a|b 2:007|08 3:1,2|=A1",
		"a;b\n\"c\" d; \"e;f\" \n\"g;h\n":             "1:a|b 2:\"c\" d|e;f 3:\"g|h",
		"a,b\n\",\",c\n":                              "1:a|b 2:,|c",
	} {
		var got []string
		for r := range textfile.Records(text, 10) {
			got = append(got, fmt.Sprint(r.Line, ":", strings.Join(r.Fields, "|")))
		}
		if strings.Join(got, " ") != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestRecordsBoundsARecord(t *testing.T) {
	t.Parallel()
	for r := range textfile.Records("sep=;\n\"\n\""+strings.Repeat(";", 8<<20), 10) {
		if len(r.Fields) != 11 {
			t.Fatalf("got %d fields, want 11", len(r.Fields))
		}
	}
}
