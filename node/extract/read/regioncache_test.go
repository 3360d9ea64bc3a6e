package read

import (
	"bytes"
	"errors"
	"image"
	"strings"
	"testing"
)

func TestRegionCacheReusesOnlyIdenticalWork(t *testing.T) {
	t.Parallel()
	var c memoryCache
	logo := image.NewGray(image.Rect(0, 0, 8, 4))
	changed := image.NewGray(logo.Rect)
	changed.Pix[len(changed.Pix)-1] = 1
	failure := errors.New("cancelled")
	if _, err := cached(&c, "words", logo, func() (string, error) { return "partial", failure }); !errors.Is(err, failure) {
		t.Fatalf("error %v, want %v", err, failure)
	}
	for _, step := range []struct {
		name, operation string
		img             image.Image
		want            string
	}{
		{"after a failure", "words", logo, "after a failure"},
		{"moved", "words", image.NewGray(logo.Rect.Add(image.Pt(5, 9))), "after a failure"},
		{"one other pixel", "words", changed, "one other pixel"},
		{"other shape", "words", image.NewGray(image.Rect(0, 0, 4, 8)), "other shape"},
		{"other operation", "codes", logo, "other operation"},
	} {
		got, err := cached(&c, step.operation, step.img, func() (string, error) { return step.name, nil })
		if err != nil || got != step.want {
			t.Errorf("%s: got %q, %v; want %q", step.name, got, err, step.want)
		}
	}
}

func TestRegionCacheIsBoundedAndHoldsNoPlainText(t *testing.T) {
	t.Parallel()
	var c memoryCache
	const secret = "Kranich Bürotechnik"
	for i := range 100 {
		if _, err := cached(&c, "words", image.NewGray(image.Rect(0, 0, i+1, 1)), func() (string, error) { return strings.Repeat(secret, 3000), nil }); err != nil {
			t.Fatal(err)
		}
	}
	size := 0
	for _, entries := range []map[regionID][]byte{c.recent, c.old} {
		for _, entry := range entries {
			size += len(entry)
			if bytes.Contains(entry, []byte(secret)) {
				t.Fatal("an entry holds plain text")
			}
		}
	}
	if size == 0 || size > maxRegionCacheBytes {
		t.Errorf("the cache holds %d bytes, want 1 to %d", size, maxRegionCacheBytes)
	}
}

func TestDigestCoversEveryPixel(t *testing.T) {
	t.Parallel()
	img := image.NewGray(image.Rect(0, 0, 2*digestBlock+5, 3))
	blank, _ := digestPixels("words", img)
	seen := map[[len(blank)]byte]bool{blank: true}
	for i := range img.Pix { // each image differs from the one before in one pixel
		img.Pix[i] = 1
		digest, _ := digestPixels("words", img)
		if seen[digest] {
			t.Fatalf("pixel %d does not change the digest", i)
		}
		seen[digest] = true
	}
}
