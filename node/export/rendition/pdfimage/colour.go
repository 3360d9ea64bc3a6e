package pdfimage

import (
	"encoding/binary"
	"math"
	"slices"

	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
)

// ProfileSpace returns the colour space with an ICC profile. If PDF/A does not allow the profile, or there is none, it
// returns the plain space with that number of components, or nil if there is none either.
func ProfileSpace(profile []byte, components int) pdf.Object {
	const headerSize = 128
	if len(profile) > headerSize && int(binary.BigEndian.Uint32(profile)) == len(profile) && profile[8] >= 2 && profile[8] <= 4 &&
		slices.Contains([]string{"mntr", "scnr", "prtr", "spac"}, string(profile[12:16])) && string(profile[36:40]) == "acsp" &&
		string(profile[16:20]) == map[int]string{1: "GRAY", 3: "RGB ", 4: "CMYK"}[components] {
		return pdf.Array{pdf.Name("ICCBased"), &pdf.Stream{Dict: pdf.Dict{"N": components}, Data: profile}}
	}
	switch components {
	case 1:
		return grey
	case 3:
		return rgb
	case 4:
		return approximateCMYK()
	}
	return nil
}

// approximateCMYK returns a substitute for DeviceCMYK, which PDF/A forbids in a file with an RGB output intent.
func approximateCMYK() pdf.Object {
	return pdf.Array{pdf.Name("DeviceN"), pdf.Literal("[/Cyan /Magenta /Yellow /Black]"), rgb, &pdf.Stream{
		Dict: pdf.Dict{"FunctionType": 4, "Domain": pdf.Literal("[0 1 0 1 0 1 0 1]"), "Range": pdf.Literal("[0 1 0 1 0 1]")},
		Data: []byte("{1 exch sub 4 1 roll 1 exch sub 3 index mul 3 1 roll 1 exch sub 3 index mul 3 1 roll 1 exch sub 3 index mul 3 1 roll 4 3 roll pop}"),
	}}
}

// SRGBProfile returns an ICC profile of version 2 with the primaries and the transfer function of IEC 61966-2.1.
func SRGBProfile() []byte {
	be := binary.BigEndian
	xyz := func(values ...float64) []byte {
		b := []byte("XYZ \x00\x00\x00\x00")
		for _, v := range values {
			b = be.AppendUint32(b, uint32(math.Round(v*65536)))
		}
		return b
	}
	curve := be.AppendUint32([]byte("curv\x00\x00\x00\x00"), 256)
	for i := range 256 {
		linear := float64(i) / 255 / 12.92
		if i > 10 {
			linear = math.Pow((float64(i)/255+0.055)/1.055, 2.4)
		}
		curve = be.AppendUint16(curve, uint16(math.Round(linear*65535)))
	}
	white := xyz(0.9642, 1, 0.8249) // D50, to which the primaries are adapted
	tags := []struct {
		name string
		data []byte
	}{
		{"desc", append([]byte("desc\x00\x00\x00\x00\x00\x00\x00\x05sRGB\x00"), make([]byte, 78)...)},
		{"cprt", []byte("text\x00\x00\x00\x00No copyright\x00")}, {"wtpt", white},
		{"rXYZ", xyz(0.43607, 0.22249, 0.01392)}, {"gXYZ", xyz(0.38515, 0.71687, 0.09708)}, {"bXYZ", xyz(0.14307, 0.06061, 0.71410)},
		{"rTRC", curve}, {"gTRC", curve}, {"bTRC", curve},
	}
	header := make([]byte, 128)
	copy(header[8:], "\x02\x10\x00\x00mntrRGB XYZ \x07\xd0\x00\x01\x00\x01\x00\x00\x00\x00\x00\x00acsp")
	copy(header[68:], white[8:])
	table, body := be.AppendUint32(header, uint32(len(tags))), []byte(nil)
	for _, t := range tags {
		table = be.AppendUint32(be.AppendUint32(append(table, t.name...), uint32(132+12*len(tags)+len(body))), uint32(len(t.data)))
		body = slices.Concat(body, t.data, make([]byte, -len(t.data)&3))
	}
	profile := slices.Concat(table, body)
	be.PutUint32(profile, uint32(len(profile)))
	return profile
}
