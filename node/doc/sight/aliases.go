package sight

import (
	"context"
)

// This file keeps misleading public names working beside the preferred ones.

// Limited is the former name of [Sight.IsRestricted].
func (s Sight) Limited() bool { return s.IsRestricted() }

// Sees is the former name of [Sight.Allows].
func (s Sight) Sees(docType string, sender string) bool { return s.Allows(docType, sender) }

// With is the former name of [NewContext].
func With(ctx context.Context, s Sight) context.Context { return NewContext(ctx, s) }

// Of is the former name of [FromContext].
func Of(ctx context.Context) Sight { return FromContext(ctx) }

// Whole is the former name of [Unrestricted].
func Whole(ctx context.Context) context.Context { return Unrestricted(ctx) }
