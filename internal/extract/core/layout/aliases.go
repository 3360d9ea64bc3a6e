package layout

import (
	"github.com/recto-edge/recto/node/doc"
)

// This file keeps former public names working.

// Turn is the former name of [Transform].
//
// Deprecated: Use [Transform].
type Turn = Transform

// Straight is the former name of [Deskew].
//
// Deprecated: Use [Deskew].
func Straight(r doc.Reading) (doc.Reading, Transform) { return Deskew(r) }

// Back is the former name of [Turn.MapToOriginal].
//
// Deprecated: Use [Turn.MapToOriginal].
func (t Transform) Back(fs []doc.Field) []doc.Field { return t.MapToOriginal(fs) }

// Of is the former name of [Arrange].
//
// Deprecated: Use [Arrange].
func Of(r doc.Reading) *Text { return Arrange(r) }

// With is the former name of [Span.Union].
//
// Deprecated: Use [Span.Union].
func (s Span) With(o Span) Span { return s.Union(o) }

// TextOver is the former name of [Text.TextAbove].
//
// Deprecated: Use [Text.TextAbove].
func (l *Text) TextOver(r *Row, c Span) string { return l.TextAbove(r, c) }

// Whole is the former name of [Piece.IsWholeCell].
//
// Deprecated: Use [Piece.IsWholeCell].
func (p Piece) Whole() bool { return p.IsWholeCell() }

// SpellOut is the former name of [MatchTokens].
//
// Deprecated: Use [MatchTokens].
func SpellOut(r *Row, from int, want string) (int, string) { return MatchTokens(r, from, want) }
