package terminal

import (
	"bytes"
	"encoding/json"
	"errors"
	"testing"
)

const hostile = "a\x1b[2J\u009b\u202e\x7f\r\nb\tü"

func TestFprintfKeepsArgumentsOnOneLine(t *testing.T) {
	type name string
	for _, arg := range []any{hostile, name(hostile), errors.New(hostile)} {
		var b bytes.Buffer
		Fprintf(&b, "%s\t%d\n", arg, 7)
		if want := `a\u001b[2J\u009b\u202e\u007f b ü` + "\t7\n"; b.String() != want {
			t.Errorf("%T: got %q, want %q", arg, b.String(), want)
		}
	}
}

func TestWriterKeepsJSONIntact(t *testing.T) {
	var b bytes.Buffer
	if err := json.NewEncoder(NewWriter(&b)).Encode(hostile); err != nil {
		t.Fatal(err)
	}
	var got string
	if err := json.Unmarshal(b.Bytes(), &got); err != nil || got != hostile || bytes.ContainsAny(b.Bytes(), "\x1b\u009b\u202e\x7f") {
		t.Errorf("wrote %q, which decodes to %q, %v", b.String(), got, err)
	}
}

func TestFilesPassUnchanged(t *testing.T) {
	var b bytes.Buffer
	if _, err := ForFile(NewWriter(&b)).Write([]byte(hostile + "\xff")); err != nil || b.String() != hostile+"\xff" {
		t.Errorf("wrote %q, %v", b.String(), err)
	}
}
