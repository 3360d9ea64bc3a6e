package ocr

import (
	"cmp"
	"math"
	"slices"
)

// The skew of a page is measured on the ink of the strips that the recogniser reads, before they are joined into rows.
// The detector's rectangles cannot show it, because those of short table cells are level whatever the skew.

const (
	maxSkew        = 40 * math.Pi / 180 // steeper text is not part of the page's rows
	minSkewSamples = 12                 // from which a page's skew counts as measured
	maxSkewSpread  = 0.05               // interquartile range of the samples in radians, plus half the skew
	baselineError  = 1.0 / 16           // the precision of a point on a baseline, in line heights
)

// findBaseline returns points on the baseline of s, in pixels of the strip: for each square of the strip, the row in its
// lower half at which the ink decreases most.
func (s strip) findBaseline() []point {
	const minDrop = stripHeight / 4
	squares := max(1, s.w/stripHeight)
	points := make([]point, 0, squares)
	for i := range squares {
		left, right := i*s.w/squares, (i+1)*s.w/squares
		var ink [stripHeight]int
		for y := stripHeight / 2; y < stripHeight; y++ {
			for _, isInk := range s.ink[y*s.w+left : y*s.w+right] {
				ink[y] += countOf(isInk)
			}
		}
		base, most := 0, minDrop
		for y := stripHeight/2 + 2; y+1 < stripHeight; y++ {
			if drop := ink[y-2] + ink[y-1] - ink[y] - ink[y+1]; drop > most {
				base, most = y, drop
			}
		}
		if base > 0 {
			points = append(points, point{float64(left+right) / 2, float64(base)})
		}
	}
	return points
}

// skewSample is the direction between two points on the baseline of one fragment.
type skewSample struct {
	angle  float64
	length float64 // in line heights; also the sample's weight
}

// measureSkew returns the angle of the text in radians, clockwise. ok is false if the fragments are too few or disagree,
// as on a crumpled receipt; the angle is then only good enough to order them.
//
// Each fragment shows the angle roughly. Aligning the baselines across the page is precise, but would also accept an
// angle that leads from one row to the next, so it only refines the rough angle.
func measureSkew(fragments []line) (angle float64, ok bool) {
	const maxLength = 8 // so that one long stamp does not outweigh a table
	var points []point
	var samples []skewSample
	var heights []float64
	for _, l := range fragments {
		if math.Abs(math.Remainder(l.quad.angle, 2*math.Pi)) > maxSkew {
			continue
		}
		for _, p := range l.baseline {
			points = append(points, l.quad.at(p.x*l.unit, p.y*l.quad.h/stripHeight))
		}
		own := points[len(points)-len(l.baseline):]
		for i, b := range own[(len(own)+1)/2:] {
			dx, dy := b.x-own[i].x, b.y-own[i].y
			samples = append(samples, skewSample{math.Atan2(dy, dx), min(maxLength, math.Hypot(dx, dy)/l.quad.h)})
		}
		heights = append(heights, l.quad.h)
	}
	if len(samples) == 0 {
		return 0, false
	}
	slices.Sort(heights)
	slices.SortFunc(samples, func(a, b skewSample) int { return cmp.Compare(a.length, b.length) })
	tolerance := baselineError / weightedQuantile(samples, 0.5).length
	slices.SortFunc(samples, func(a, b skewSample) int { return cmp.Compare(a.angle, b.angle) })
	spread := weightedQuantile(samples, 0.75).angle - weightedQuantile(samples, 0.25).angle
	angle = alignBaselines(points, weightedQuantile(samples, 0.5).angle, tolerance, baselineError*heights[len(heights)/2])
	return angle, len(samples) >= minSkewSamples && spread <= maxSkewSpread+math.Abs(angle)/2
}

// weightedQuantile returns the sample at which the given share of the length of all samples is reached.
func weightedQuantile(samples []skewSample, share float64) skewSample {
	remaining := 0.0
	for _, s := range samples {
		remaining += share * s.length
	}
	for _, s := range samples {
		if remaining -= s.length; remaining <= 0 {
			return s
		}
	}
	return samples[len(samples)-1]
}

// alignBaselines returns the angle, within tolerance of rough, at which the projection profile of points is sharpest.
// binSize is the resolution of the profile, in pixels.
func alignBaselines(points []point, rough, tolerance, binSize float64) float64 {
	const step = 0.05 * math.Pi / 180
	radius := 0.0
	for _, p := range points {
		radius = max(radius, math.Abs(p.x)+math.Abs(p.y))
	}
	profile := make([]float64, int(2*radius/binSize)+4)
	best, sharpest := rough, 0.0
	for k := math.Floor((rough - tolerance) / step); k*step <= rough+tolerance; k++ {
		clear(profile)
		sin, cos := math.Sincos(k * step)
		for _, p := range points {
			at := (p.y*cos - p.x*sin + radius) / binSize
			bin := int(at)
			f := at - float64(bin) // a quadratic spline, so that the position within a bin hardly matters
			profile[bin] += (1 - f) * (1 - f) / 2
			profile[bin+1] += 0.5 + f*(1-f)
			profile[bin+2] += f * f / 2
		}
		sharpness := 0.0
		for _, n := range profile {
			sharpness += n * n
		}
		if sharpness > sharpest {
			best, sharpest = k*step, sharpness
		}
	}
	return best
}
