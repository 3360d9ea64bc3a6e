package sight

import (
	"context"
)

// This file keeps former public names working.

// Limited is the former name of [Sight.IsRestricted].
//
// Deprecated: Use [Sight.IsRestricted].
func (s Scope) Limited() bool { return s.IsRestricted() }

// Sees is the former name of [Sight.Allows].
//
// Deprecated: Use [Sight.Allows].
func (s Scope) Sees(docType string, sender string) bool { return s.Allows(docType, sender) }

// With is the former name of [NewContext].
//
// Deprecated: Use [NewContext].
func With(ctx context.Context, s Scope) context.Context { return NewContext(ctx, s) }

// Of is the former name of [FromContext].
//
// Deprecated: Use [FromContext].
func Of(ctx context.Context) Scope { return FromContext(ctx) }

// Whole is the former name of [Unrestricted].
//
// Deprecated: Use [Unrestricted].
func Whole(ctx context.Context) context.Context { return Unrestricted(ctx) }
