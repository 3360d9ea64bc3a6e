package queue

import "context"

// StepDown makes another server lead the meta group.
func (a *Admin) StepDown(ctx context.Context) error {
	return ask(ctx, a.nc, metaStepDown, struct{}{}, nil)
}
