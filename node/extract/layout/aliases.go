package layout

import (
	"github.com/recto-edge/recto/node/doc"
)

// This file keeps misleading public names working beside the preferred ones.

// Transform is the preferred name of [Turn].
type Transform = Turn

// Straight is the former name of [Deskew].
func Straight(r doc.Reading) (doc.Reading, Turn) { return Deskew(r) }

// Back is the former name of [Turn.MapToOriginal].
func (t Turn) Back(fs []doc.Field) []doc.Field { return t.MapToOriginal(fs) }

// Of is the former name of [Arrange].
func Of(r doc.Reading) *Text { return Arrange(r) }

// With is the former name of [Span.Union].
func (s Span) With(o Span) Span { return s.Union(o) }

// TextOver is the former name of [Text.TextAbove].
func (l *Text) TextOver(r *Row, c Span) string { return l.TextAbove(r, c) }

// Whole is the former name of [Piece.IsWholeCell].
func (p Piece) Whole() bool { return p.IsWholeCell() }

// SpellOut is the former name of [MatchTokens].
func SpellOut(r *Row, from int, want string) (int, string) { return MatchTokens(r, from, want) }
